package org.apache.kafka.clients.admin;

/** What else is asked about a cluster. */
public class DescribeClusterOptions {
    boolean includesFenced;
    boolean includesOperations;

    public DescribeClusterOptions includeAuthorizedOperations(boolean isWanted) { includesOperations = isWanted; return this; }
    public DescribeClusterOptions includeFencedBrokers(boolean isWanted) { includesFenced = isWanted; return this; }     // since 4.0
}
