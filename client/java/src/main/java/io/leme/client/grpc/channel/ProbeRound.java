package io.leme.client.grpc.channel;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// The results of probes that were sent to all members at the same time. Members are named by their
/// index. Thread-safe.
final class ProbeRound {
    private static final int SLOW_FACTOR = 4;
    private static final long SLOW_MARGIN_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(1500);

    private final long sentNanos;
    private final Map<Integer, ProbeResult> results = new ConcurrentHashMap<>();

    enum Ending {
        ANSWERED,
        /// Timed out, or shed under load: says only that an answer would have taken longer.
        UNANSWERED,
        FAILED
    }

    private record ProbeResult(Ending ending, long waitedNanos) {}

    ProbeRound(long sentNanos) {
        this.sentNanos = sentNanos;
    }

    void end(int member, Ending ending, long now) {
        results.put(member, new ProbeResult(ending, now - sentNanos));
    }

    boolean isAnsweredBy(int member) {
        ProbeResult result = results.get(member);
        return result != null && result.ending() == Ending.ANSWERED;
    }

    boolean isFailedBy(int member) {
        ProbeResult result = results.get(member);
        return result != null && result.ending() == Ending.FAILED;
    }

    /// Whether `winner` has answered, and `loser` has failed or takes several times as long.
    boolean loses(int loser, int winner, long now) {
        ProbeResult better = result(winner, now);
        long limitNanos = SLOW_FACTOR * better.waitedNanos() + SLOW_MARGIN_NANOS;
        return better.ending() == Ending.ANSWERED && exceeds(loser, limitNanos, now);
    }

    /// Whether `loser` loses by so much that its requests are not worth waiting for.
    boolean stalls(int loser, int winner, long now) {
        return loses(loser, winner, now) && exceeds(loser, STALL_NANOS, now);
    }

    private boolean exceeds(int member, long limitNanos, long now) {
        ProbeResult result = result(member, now);
        return result.ending() == Ending.FAILED || result.waitedNanos() > limitNanos;
    }

    private ProbeResult result(int member, long now) {
        return results.getOrDefault(member, new ProbeResult(Ending.UNANSWERED, now - sentNanos));
    }
}
