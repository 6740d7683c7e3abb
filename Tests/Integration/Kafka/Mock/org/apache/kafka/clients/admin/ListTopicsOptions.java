package org.apache.kafka.clients.admin;

/** Which topics are of interest. */
public class ListTopicsOptions {
    public ListTopicsOptions listInternal(boolean isWanted) { return this; }
}
