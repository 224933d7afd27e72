package io.leme.common.process;

/// Tells when the garbage collector leaves the process almost no time. The JVM may go on like that
/// for minutes without an [OutOfMemoryError]. Allocates nothing.
final class ThrashingDetector {
    private static final long WINDOW_MILLIS = 6_000;
    private static final double COLLECTING = 0.85;

    /// Fewer may be one long collection, or a process that was suspended during one.
    private static final int MIN_COLLECTIONS = 5;

    private long startMillis;
    private long startCollectingMillis;
    private long startCollections;

    /// Takes the totals of full collections since the time 0.
    boolean isThrashing(long millis, long collectingMillis, long collections) {
        long elapsed = millis - startMillis;
        boolean busy = collectingMillis - startCollectingMillis >= COLLECTING * elapsed;
        if (busy && elapsed < WINDOW_MILLIS) {
            return false;
        }
        boolean thrashing = busy && collections - startCollections >= MIN_COLLECTIONS;
        // A window with few collections goes on only while they follow each other.
        if (!busy || collections - startCollections < 2) {
            startMillis = millis;
            startCollectingMillis = collectingMillis;
            startCollections = collections;
        }
        return thrashing;
    }
}
