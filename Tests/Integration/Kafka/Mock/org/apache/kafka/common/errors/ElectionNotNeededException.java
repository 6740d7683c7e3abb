package org.apache.kafka.common.errors;

/** The first replica leads. */
public class ElectionNotNeededException extends RetriableException {
    private static final long serialVersionUID = 1;

    public ElectionNotNeededException(String message) { super(message); }
}
