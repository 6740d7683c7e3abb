package org.apache.kafka.common.utils;

/** Knows which Kafka this is. */
public class AppInfoParser {
    private AppInfoParser() {}

    public static String getVersion() { return "in a file"; }
}
