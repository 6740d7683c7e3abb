package org.apache.kafka.common;

/** The identity of a directory. */
public class Uuid {
    public static final Uuid ZERO_UUID = new Uuid("AAAAAAAAAAAAAAAAAAAAAA");

    private final String text;

    public Uuid(String text) { this.text = text; }

    @Override public String toString() { return text; }
}
