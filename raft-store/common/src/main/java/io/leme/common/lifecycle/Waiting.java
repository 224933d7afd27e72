package io.leme.common.lifecycle;

/// Waits for callers that can't throw an [InterruptedException]. An interrupt stays set.
public final class Waiting {
    private Waiting() {}

    /// A call that blocks.
    public interface BlockingStep {
        void run() throws InterruptedException;
    }

    /// An interrupt ends the wait early.
    public static void unlessInterrupted(BlockingStep wait) {
        try {
            wait.run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Waits for the end of a thread in spite of interrupts.
    public static void forEndOf(Thread thread) {
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException _) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
