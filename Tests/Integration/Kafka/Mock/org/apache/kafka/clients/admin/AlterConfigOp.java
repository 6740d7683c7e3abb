package org.apache.kafka.clients.admin;

/** A change of one setting. */
public class AlterConfigOp {
    /** What is done to the setting. */
    public enum OpType { SET, DELETE, APPEND, SUBTRACT }

    final ConfigEntry entry;
    final OpType type;

    public AlterConfigOp(ConfigEntry entry, OpType type) {
        this.entry = entry;
        this.type = type;
    }
}
