package org.apache.kafka.common.config;

/** A topic or a broker, as the owner of settings. */
public final class ConfigResource {
    /** What has settings. */
    public enum Type { BROKER, BROKER_LOGGER, TOPIC }

    private final Type type;
    private final String name;

    public ConfigResource(Type type, String name) {
        this.type = type;
        this.name = name;
    }

    public Type type() { return type; }
    public String name() { return name; }

    @Override
    public boolean equals(Object other) {
        return other instanceof ConfigResource && type == ((ConfigResource) other).type && name.equals(((ConfigResource) other).name);
    }

    @Override
    public int hashCode() { return name.hashCode(); }
}
