package io.leme.store.base;

/// A monotonic clock in nanoseconds. A parameter of all code that measures time, so that tests can
/// control it.
@FunctionalInterface
public interface Ticker {
    Ticker SYSTEM = System::nanoTime;

    long nanos();
}
