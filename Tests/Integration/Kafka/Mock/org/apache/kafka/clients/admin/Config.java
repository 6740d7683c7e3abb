package org.apache.kafka.clients.admin;

import java.util.Map;

/** The settings of a topic or a broker. */
public class Config {
    private final Map<String, ConfigEntry> entries;

    Config(Map<String, ConfigEntry> entries) { this.entries = entries; }

    public ConfigEntry get(String name) { return entries.get(name); }
}
