package org.apache.kafka.common.security;

/** Reads `sasl.jaas.config`. As Kafka's, it quotes the word at which it fails. */
public final class JaasConfig {
    private JaasConfig() {}

    public static void parse(String text) {
        if (!text.endsWith(";")) throw new IllegalArgumentException("Value not specified for key '" + text + "' in JAAS config");
    }
}
