package io.leme.testbed.load;

/// Is notified when a measurement begins, after its warm-up, and when it ends.
public interface Meter {
    Meter NONE = of(() -> {}, () -> {});

    void start();

    void stop();

    /// Runs these actions immediately before this meter starts and stops.
    default Meter with(Runnable onStart, Runnable onStop) {
        return of(
                () -> {
                    onStart.run();
                    start();
                },
                () -> {
                    onStop.run();
                    stop();
                });
    }

    private static Meter of(Runnable onStart, Runnable onStop) {
        return new Meter() {
            @Override
            public void start() {
                onStart.run();
            }

            @Override
            public void stop() {
                onStop.run();
            }
        };
    }
}
