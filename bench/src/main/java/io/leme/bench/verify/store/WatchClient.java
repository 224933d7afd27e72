package io.leme.bench.verify.store;

import io.grpc.StatusException;
import io.leme.testbed.cluster.GrpcEndpoint;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchProgressRequest;
import io.leme.wire.rpc.WatchRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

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
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(150);

    /// The id in a response to a request for progress, which is meant for all watches.
    private static final long ALL_WATCHES = -1;

    void watchOnOneStream() throws InterruptedException {
        GrpcEndpoint member = caller.anyMember();
        List<WatchCreateRequest> requests =
                LongStream.rangeClosed(1, random.nextInt(MAX_WATCHES) + 1)
                        .mapToObj(this::request)
                        .toList();
        var deliveries = new HashMap<Long, List<WatchRecord.Delivery>>();
        try (var stream = new MemberWatchStream(member)) {
            for (WatchCreateRequest request : requests) {
                stream.send(WatchRequest.newBuilder().setCreateRequest(request));
            }
            receive(stream, deliveries);
        } catch (StatusException ended) {
            caller.pause(PROGRESS_INTERVAL);
        }
        deliveries.forEach((id, received) ->
                recording.add(
                        new WatchRecord(member.name(), requests.get(id.intValue() - 1), received)));
    }

    private void receive(MemberWatchStream stream, Map<Long, List<WatchRecord.Delivery>> deliveries)
            throws StatusException, InterruptedException {
        long end =
                System.nanoTime() + Duration.ofMillis(random.nextInt(MAX_STREAM_MILLIS)).toNanos();
        long nextProgress = System.nanoTime();
        var open = new HashMap<Long, List<WatchRecord.Delivery>>();
        while (System.nanoTime() - end < 0 && !stopped.getAsBoolean()) {
            if (System.nanoTime() - nextProgress >= 0) {
                stream.send(
                        WatchRequest.newBuilder()
                                .setProgressRequest(WatchProgressRequest.getDefaultInstance()));
                nextProgress = System.nanoTime() + PROGRESS_INTERVAL.toNanos();
            }
            stream.receive(PROGRESS_INTERVAL)
                    .ifPresent(response -> {
                        long id = response.getWatchId();
                        if (response.getCreated() && id != ALL_WATCHES) {
                            open.put(id, deliveries.computeIfAbsent(id, _ -> new ArrayList<>()));
                        }
                        var delivery = new WatchRecord.Delivery(System.nanoTime(), response);
                        open.forEach((each, received) -> {
                            if (id == each || (id == ALL_WATCHES && !response.getCreated())) {
                                received.add(delivery);
                            }
                        });
                        if (response.getCanceled()) {
                            open.remove(id);
                        }
                    });
        }
    }

    /// Starts now, in the past, which may be compacted, or in the future.
    private WatchCreateRequest request(long id) {
        KeySpan span = random.nextInt(5) == 0 ? KeySpan.ALL : RandomKvRequests.anySpan(random);
        var request =
                WatchCreateRequest.newBuilder()
                        .setWatchId(id)
                        .setKey(span.key())
                        .setRangeEnd(span.end())
                        .setPrevKv(random.nextBoolean())
                        .setProgressNotify(random.nextBoolean());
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
