package io.leme.launcher.machine;

/// Lets a periodic task skip a step that keeps failing, for twice as many rounds each time.
///
/// Threads: one at a time.
public final class RoundBackoff {
    private final int longest;
    private int period = 1;
    private int skips;

    /// @param longest the most rounds from one attempt to the next
    public RoundBackoff(int longest) {
        this.longest = longest;
    }

    /// Counts a round, and returns whether it makes an attempt.
    public boolean isDue() {
        if (skips > 0) {
            skips--;
            return false;
        }
        skips = period - 1;
        period = Math.min(2 * period, longest);
        return true;
    }

    /// Makes the next round an attempt.
    public void reset() {
        period = 1;
        skips = 0;
    }
}
