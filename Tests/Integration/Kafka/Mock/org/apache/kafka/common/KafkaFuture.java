package org.apache.kafka.common;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** What a call will bring. */
public abstract class KafkaFuture<T> implements Future<T> {
    @Override
    public abstract T get() throws InterruptedException, ExecutionException;

    @Override
    public abstract T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException;
}
