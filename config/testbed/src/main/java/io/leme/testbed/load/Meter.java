package io.leme.testbed.load;

/// Is notified when a measurement begins, after its warm-up, and when it ends.
public interface Meter {
    Meter NONE = new Meter() {};

    default void start() {}

    default void stop() {}
}
