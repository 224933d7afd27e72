package io.leme.bench.verify;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// Runs each client of a round on a virtual thread. An exception in a client fails the round.
public final class ClientThreads {
    private final RoundRecorder recorder;
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopped;

    public interface Step {
        void run() throws InterruptedException;
    }

    public ClientThreads(RoundRecorder recorder) {
        this.recorder = recorder;
    }

    /// Starts a client that repeats a step until it is stopped.
    public void repeat(Step step) {
        threads.add(Thread.ofVirtual().name("verify-client").start(() -> run(step)));
    }

    private void run(Step step) {
        try {
            while (!stopped) {
                step.run();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            recorder.addViolation("answers", "a client has failed: " + e);
        }
    }

    public boolean isStopped() {
        return stopped;
    }

    /// Interrupts the current steps, and does not wait for them.
    public void interrupt() {
        stopped = true;
        threads.forEach(Thread::interrupt);
    }

    /// Waits until each client has finished its current step.
    public void stop() throws InterruptedException {
        stopped = true;
        threads.forEach(LockSupport::unpark);
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
