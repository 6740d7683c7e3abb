package org.apache.kafka.clients.admin;

/** Which offset of a log is asked for. */
public class OffsetSpec {
    enum Kind { EARLIEST, LATEST, MAX_TIMESTAMP, TIMESTAMP }

    final Kind kind;

    private OffsetSpec(Kind kind) { this.kind = kind; }

    public static OffsetSpec earliest() { return new OffsetSpec(Kind.EARLIEST); }
    public static OffsetSpec latest() { return new OffsetSpec(Kind.LATEST); }
    public static OffsetSpec maxTimestamp() { return new OffsetSpec(Kind.MAX_TIMESTAMP); }
    public static OffsetSpec forTimestamp(long timestamp) { return new OffsetSpec(Kind.TIMESTAMP); }
}
