package org.apache.kafka.common;

/** A broker that is there. */
public class Node {
    private final int id;

    public Node(int id) { this.id = id; }

    public int id() { return id; }
    public String idString() { return Integer.toString(id); }
    public boolean isEmpty() { return id < 0; }
    /** Broker 4 has the address that Debian gives to the host's name. */
    public String host() { return id == 4 ? "127.0.1.1" : "127.0.0.1"; }
    public int port() { return 29090 + id; }
    public String rack() { return "rack-" + id; }

    @Override
    public boolean equals(Object other) { return other instanceof Node && ((Node) other).id() == id(); }

    @Override
    public int hashCode() { return id(); }
}
