package io.leme.store.service.maintenance;

/// Pauses a long read every few rows: it checks whether the read is still wanted, and lets other
/// virtual threads run, because they are not preempted. Called for each row, by one thread.
final class PeriodicPause implements Runnable {
    private static final int ROWS_BETWEEN_PAUSES = 256;

    private final Runnable check;
    private int sincePause;

    /// @param check throws to end the read
    PeriodicPause(Runnable check) {
        this.check = check;
    }

    // A virtual thread has no other way to give up its carrier without waiting.
    @SuppressWarnings("ThreadPriorityCheck")
    @Override
    public void run() {
        if (++sincePause == ROWS_BETWEEN_PAUSES) {
            sincePause = 0;
            check.run();
            Thread.yield();
        }
    }
}
