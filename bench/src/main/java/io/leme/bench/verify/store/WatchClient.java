package io.leme.bench.verify.store;

import io.grpc.StatusException;
import io.leme.bench.verify.recording.KeySpan;
import io.leme.bench.verify.recording.MemberWatchStream;
import io.leme.bench.verify.recording.Recording;
import io.leme.machinery.clock.WaitLimit;
import io.leme.wire.rpc.WatchCreateRequest;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/// Opens streams with a few random watches each, asks for their progress, and records all
/// responses.
record WatchClient(
        RoamingCaller caller,
        Recording recording,
        RandomGenerator random,
        BooleanSupplier stopped) {
    private static final int MAX_WATCHES = 3;
    private static final int MAX_STREAM_MILLIS = 6000;
    private static final int MAX_REVISIONS_BACK = 1000;
    private static final int MAX_REVISIONS_AHEAD = 50;
    private static final Duration WRITE_TIMEOUT = Duration.ofMillis(300);
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(150);

    void watchOnOneStream() throws InterruptedException {
        try (var stream = new MemberWatchStream(caller.anyMember(), recording::add)) {
            for (int id = 1 + random.nextInt(MAX_WATCHES); id > 0; id--) {
                stream.create(request(id), WRITE_TIMEOUT);
            }
            var end = new WaitLimit(Duration.ofMillis(random.nextInt(MAX_STREAM_MILLIS)));
            while (!end.isOver() && !stopped.getAsBoolean()) {
                stream.requestProgress(WRITE_TIMEOUT);
                for (var next = new WaitLimit(PROGRESS_INTERVAL); !next.isOver(); ) {
                    var _ = stream.receive(PROGRESS_INTERVAL);
                }
            }
        } catch (StatusException ended) {
            caller.pause(PROGRESS_INTERVAL);
        }
    }

    void watchOverRest(RestEndpoint gateway) {
        var duration = Duration.ofMillis(random.nextInt(MAX_STREAM_MILLIS));
        gateway.watch(request(1).toBuilder().clearFilters().build(), duration)
                .ifPresent(recording::add);
        caller.pause(PROGRESS_INTERVAL);
    }

    /// Starts now, in the past, which may be compacted, or in the future.
    private WatchCreateRequest request(long id) {
        KeySpan span = random.nextInt(5) == 0 ? KeySpan.ALL : RandomKvRequests.anySpan(random);
        var request = span.watch().setWatchId(id).setPrevKv(random.nextBoolean());
        request.setProgressNotify(random.nextBoolean());
        if (random.nextInt(3) == 0) {
            request.addFiltersValue(random.nextInt(2));
        }
        if (random.nextInt(4) > 0) {
            long start =
                    recording.seenRevision()
                            + random.nextInt(-MAX_REVISIONS_BACK, MAX_REVISIONS_AHEAD);
            request.setStartRevision(Math.max(recording.baseRevision() + 1, start));
        }
        return request.build();
    }
}
