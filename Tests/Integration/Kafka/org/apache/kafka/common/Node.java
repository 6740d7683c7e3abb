package org.apache.kafka.common;

/** A broker that is there. */
public class Node {
    private final int id;

    public Node(int id) { this.id = id; }

    public int id() { return id; }
    public String idString() { return Integer.toString(id); }
    public boolean isEmpty() { return id < 0; }
    public String host() { return "127.0.0.1"; }
    public int port() { return 29090 + id; }
    public String rack() { return "rack-" + id; }
}
