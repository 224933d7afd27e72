package io.leme.bench.verify.store;

import io.grpc.Status;
import io.grpc.StatusException;
import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundContext;
import io.leme.bench.verify.recording.KeySpan;
import io.leme.bench.verify.recording.MemberWatchStream;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.ServerProcess;
import io.leme.wire.rpc.WatchResponse;

/// A watch at a member of the standby, which has to outlast the promotion. [WatchCheck] verifies
/// its events. They are few and small, so they are read only afterwards.
///
/// @param process of the member when the watch began
record LastingWatch(
        LocalMember member, ServerProcess process, MemberWatchStream stream, RoundContext round) {
    private static final String STEPPED_ASIDE = "there is no connection available";

    void create() throws InterruptedException {
        try {
            stream.create(KeySpan.ofPrefix(KeyLayout.LEASED).watch().build(), round.plan().bound());
            var _ = receive();
        } catch (StatusException ended) {
            report(ended.getStatus());
        }
    }

    /// @param faults whether the member may have fallen behind a compaction
    void awaitEventAfter(long revision, boolean faults) throws InterruptedException {
        try {
            WatchResponse response;
            do {
                response = receive();
            } while (!response.getCanceled()
                    && response.getEventsList().stream()
                            .allMatch(event -> event.getKv().getModRevision() <= revision));
            if (response.getCanceled() && !(faults && response.getCompactRevision() > 0)) {
                report(response);
            }
        } catch (StatusException ended) {
            // A member that a fault has made sick ends its streams, so that clients move on.
            if (!(faults && STEPPED_ASIDE.equals(ended.getStatus().getDescription()))) {
                report(ended.getStatus());
            }
        }
    }

    private WatchResponse receive() throws StatusException, InterruptedException {
        return stream.receive(round.plan().bound())
                .orElseThrow(Status.DEADLINE_EXCEEDED::asException);
    }

    /// A member whose disk has failed closes its streams shortly before it exits.
    private void report(Object end) throws InterruptedException {
        process.awaitExit(round.plan().bound());
        if (process.isAlive()) {
            String text = "a watch at %s has not outlasted the promotion: %s";
            round.addViolation(Guarantee.WATCHES, text, member, end);
        }
    }
}
