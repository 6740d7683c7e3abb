package org.apache.kafka.clients.admin;

/** What a description of topics is to include. */
public class DescribeTopicsOptions {
    boolean includesOperations;

    public DescribeTopicsOptions includeAuthorizedOperations(boolean includes) {
        includesOperations = includes;
        return this;
    }
}
