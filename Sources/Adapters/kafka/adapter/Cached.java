package muster.kafka;

import java.util.concurrent.TimeUnit;

/** An answer of Kafka that is used for a limited time while no new one comes. */
final class Cached<T> {
    final T value;
    private final long birth = Clock.now(), expiry;

    Cached(T value, int seconds) {
        this.value = value;
        expiry = birth + TimeUnit.SECONDS.toNanos(seconds);
    }

    static <T> Cached<T> unknown() { return new Cached<>(null, 0); }

    boolean hasExpired() { return Clock.now() - expiry >= 0; }

    boolean isYoungerThan(int seconds) { return Clock.now() - birth < TimeUnit.SECONDS.toNanos(seconds); }

    /** Null once it has expired. */
    T get() { return hasExpired() ? null : value; }
}
