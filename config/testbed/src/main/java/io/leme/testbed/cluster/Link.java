package io.leme.testbed.cluster;

import java.time.Duration;

/// One direction of a network connection, which can be delayed, limited and cut. While it is cut,
/// it passes nothing and closes nothing, as a network that drops packets: what was sent arrives
/// after the cut has healed, as when TCP sends it again.
///
/// Thread-safe.
public final class Link {
    /// A sender that wakes up late may make up for this much time.
    private static final long BURST_NANOS = 50_000_000;

    private volatile long delayNanos;
    private volatile long extraNanos;
    private double nanosPerByte;
    private long freeAtNanos = System.nanoTime();
    private long passedBytes;
    private int cuts;
    private int waiting;

    /// Sets the delay of all bytes that are sent from now on.
    public void setDelay(Duration delay) {
        delayNanos = delay.toNanos();
    }

    /// Sets what a fault adds to the delay.
    public void setExtraDelay(Duration delay) {
        extraNanos = delay.toNanos();
    }

    /// Limits all connections over this link together.
    public synchronized void setBytesPerSecond(long rate) {
        nanosPerByte = 1e9 / rate;
    }

    public synchronized long passedBytes() {
        return passedBytes;
    }

    /// Counts bytes, and returns the nanoseconds until they have passed.
    synchronized long reserve(int bytes) {
        long now = System.nanoTime();
        long wait = Math.max(freeAtNanos - now, -BURST_NANOS) + (long) (bytes * nanosPerByte);
        freeAtNanos = now + wait;
        passedBytes += bytes;
        return wait;
    }

    /// Cuts the link, until each cut was healed.
    public synchronized void cut() {
        cuts++;
    }

    public synchronized void heal() {
        cuts--;
        notifyAll();
    }

    public synchronized boolean isCut() {
        return cuts > 0;
    }

    /// Whether bytes are waiting for a cut to heal.
    public synchronized boolean holdsBytes() {
        return waiting > 0;
    }

    /// Whether the link is neither cut nor delayed.
    public boolean isUndisturbed() {
        return !isCut() && delayNanos() == 0;
    }

    public long delayNanos() {
        return delayNanos + extraNanos;
    }

    synchronized void awaitWhole() throws InterruptedException {
        waiting++;
        try {
            while (cuts > 0) {
                wait();
            }
        } finally {
            waiting--;
        }
    }
}
