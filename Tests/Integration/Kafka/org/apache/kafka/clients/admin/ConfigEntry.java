package org.apache.kafka.clients.admin;

/** A setting. */
public class ConfigEntry {
    /** Where its value comes from. */
    public enum ConfigSource { DYNAMIC_TOPIC_CONFIG, STATIC_BROKER_CONFIG }

    private final String value;
    private final ConfigSource source;

    ConfigEntry(String value, ConfigSource source) {
        this.value = value;
        this.source = source;
    }

    public String value() { return value; }
    public ConfigSource source() { return source; }
}
