package org.apache.kafka.common.errors;

/** No broker has answered in time. */
public class TimeoutException extends RetriableException {
    private static final long serialVersionUID = 1;

    public TimeoutException(String message) { super(message); }
}
