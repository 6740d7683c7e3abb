package org.apache.kafka.common.errors;

/** What a broker answers instead of a result. */
public class ApiException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public ApiException(String message) { super(message); }
}
