package org.apache.kafka.clients.admin;

/** A replica on a disk. */
public class ReplicaInfo {
    private final long size;
    private final long offsetLag;

    ReplicaInfo(long size, long offsetLag) {
        this.size = size;
        this.offsetLag = offsetLag;
    }

    public long size() { return size; }
    public long offsetLag() { return offsetLag; }
    public boolean isFuture() { return false; }
}
