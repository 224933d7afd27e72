package io.leme.bench.verify;

import io.leme.common.lifecycle.Waiting.BlockingStep;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

/// Runs each client of a round on a virtual thread. An exception in a client fails the round.
public final class ClientThreads {
    private final RoundContext round;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private volatile boolean stopped;

    ClientThreads(RoundContext round) {
        this.round = round;
    }

    /// Starts a client that repeats a step until it is stopped.
    public void repeat(BlockingStep step) {
        threads.add(Thread.ofVirtual().name("verify-client").start(() -> run(step)));
    }

    /// Starts a client that waits before each step, for a random time with this mean.
    public void repeat(Duration pause, BlockingStep step) {
        RandomGenerator random = round.newRandom();
        repeat(() -> {
            LockSupport.parkNanos(random.nextLong(1 + 2 * pause.toNanos()));
            if (!stopped) {
                step.run();
            }
        });
    }

    private void run(BlockingStep step) {
        try {
            while (!stopped) {
                step.run();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            round.addViolation(Guarantee.ANSWERS, "a client has failed: %s", e);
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
