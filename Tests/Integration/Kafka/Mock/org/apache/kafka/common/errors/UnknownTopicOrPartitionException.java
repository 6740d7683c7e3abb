package org.apache.kafka.common.errors;

/** There is no such partition. */
public class UnknownTopicOrPartitionException extends RetriableException {
    private static final long serialVersionUID = 1;

    public UnknownTopicOrPartitionException(String message) { super(message); }
}
