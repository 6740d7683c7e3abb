package org.apache.kafka.common;

/** The name of a metric of the whole client. */
public final class MetricName {
    private final String name;

    public MetricName(String name) { this.name = name; }

    public String name() { return name; }
    public String group() { return "admin-client-metrics"; }
}
