package org.apache.kafka.common.errors;

/** A failure that may be over soon. */
public class RetriableException extends ApiException {
    private static final long serialVersionUID = 1;

    public RetriableException(String message) { super(message); }
}
