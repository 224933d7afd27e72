package io.leme.bench.verify.store;

import io.grpc.Status;
import io.grpc.StatusException;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.ServerProcess;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A watch at a member of the standby, which has to outlast the promotion. [WatchCheck] verifies
/// its events. They are few and small, so they are read only afterwards.
final class LastingWatch implements AutoCloseable {
    private static final String STEPPED_ASIDE = "there is no connection available";
    private static final KeySpan KEYS = KeySpan.ofPrefix(KeyLayout.LEASED);
    private static final WatchCreateRequest REQUEST =
            WatchCreateRequest.newBuilder().setKey(KEYS.key()).setRangeEnd(KEYS.end()).build();

    private final LocalMember member;
    private final ServerProcess process;
    private final MemberWatchStream stream;
    private final Recording recording;
    private final Duration bound;
    private final List<WatchRecord.Delivery> deliveries = new ArrayList<>();

    LastingWatch(LocalMember member, Recording recording, Duration bound) {
        this.member = member;
        this.process = member.process();
        this.stream = new MemberWatchStream(member.endpoint());
        this.recording = recording;
        this.bound = bound;
    }

    void create() throws InterruptedException {
        try {
            stream.send(WatchRequest.newBuilder().setCreateRequest(REQUEST), bound);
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
        WatchResponse response =
                stream.receive(bound).orElseThrow(Status.DEADLINE_EXCEEDED::asException);
        deliveries.add(new WatchRecord.Delivery(System.nanoTime(), response));
        return response;
    }

    /// A member whose disk has failed closes its streams shortly before it exits.
    private void report(Object end) throws InterruptedException {
        process.awaitExit(bound);
        if (process.isAlive()) {
            recording.add(
                    Guarantee.WATCHES.broken(
                            System.nanoTime(),
                            "a watch at %s has not outlasted the promotion: %s"
                                    .formatted(member, MessageText.of(end))));
        }
    }

    @Override
    public void close() throws InterruptedException {
        if (!deliveries.isEmpty()) {
            recording.add(new WatchRecord(member.name(), REQUEST, deliveries));
        }
        stream.close();
    }
}
