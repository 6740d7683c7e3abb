package org.apache.kafka.common;

/** A figure that the client measures. */
public interface Metric {
    Object metricValue();
}
