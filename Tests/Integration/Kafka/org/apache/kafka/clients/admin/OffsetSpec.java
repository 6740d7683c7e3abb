package org.apache.kafka.clients.admin;

/** Which offset of a log is asked for. */
public class OffsetSpec {
    final boolean isLatest;

    private OffsetSpec(boolean isLatest) { this.isLatest = isLatest; }

    public static OffsetSpec earliest() { return new OffsetSpec(false); }
    public static OffsetSpec latest() { return new OffsetSpec(true); }
}
