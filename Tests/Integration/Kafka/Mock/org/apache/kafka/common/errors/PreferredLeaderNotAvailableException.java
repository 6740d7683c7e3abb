package org.apache.kafka.common.errors;

/** The first replica is not in sync. */
public class PreferredLeaderNotAvailableException extends RetriableException {
    private static final long serialVersionUID = 1;

    public PreferredLeaderNotAvailableException(String message) { super(message); }
}
