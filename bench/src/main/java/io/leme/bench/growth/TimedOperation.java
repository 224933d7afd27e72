package io.leme.bench.growth;

import io.leme.testbed.report.ResultCollector;
import java.io.IOException;

/// An operation that can be repeated, and fails if the server's answer is wrong.
public interface TimedOperation {
    /// Runs it once, and returns the time of its measured part.
    long nanos() throws IOException, InterruptedException;

    static long time(ResultCollector.Step step) throws IOException, InterruptedException {
        long start = System.nanoTime();
        step.run();
        return System.nanoTime() - start;
    }

    static void check(boolean holds, String complaint) {
        if (!holds) {
            throw new IllegalStateException(complaint);
        }
    }

    static void checkCount(String what, long found, long expected) {
        check(found == expected, found + " " + what + " instead of " + expected);
    }
}
