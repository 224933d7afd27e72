package io.leme.bench.verify.store;

import io.grpc.StatusException;
import io.leme.testbed.cluster.GrpcEndpoint;
import io.leme.wire.kv.Event;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Records the events of every revision, by a watch of all keys that it resumes at another member
/// whenever its member is quiet. The checks compare each of these revisions with the request that
/// made it, so they do not trust this watch.
final class CommitRecorder {
    private static final Duration QUIET = Duration.ofMillis(400);

    private final RoamingCaller caller;
    private final Recording recording;
    private boolean broken;

    CommitRecorder(RoamingCaller caller, Recording recording) {
        this.caller = caller;
        this.recording = recording;
    }

    void followOneMember() throws InterruptedException {
        if (broken) {
            Thread.sleep(QUIET);
            return;
        }
        GrpcEndpoint member = caller.anyMember();
        var all =
                WatchCreateRequest.newBuilder()
                        .setKey(KeySpan.ALL.key())
                        .setRangeEnd(KeySpan.ALL.end())
                        .setStartRevision(recording.recordedRevision() + 1);
        try (var stream = new MemberWatchStream(member)) {
            stream.send(WatchRequest.newBuilder().setCreateRequest(all));
            for (var next = stream.receive(QUIET);
                    next.isPresent() && !broken && caller.mayUse(member);
                    next = stream.receive(QUIET)) {
                add(next.get(), member);
            }
        } catch (StatusException ended) {
            caller.pause(QUIET.dividedBy(10));
        }
    }

    private void add(WatchResponse response, GrpcEndpoint member) {
        long now = System.nanoTime();
        Map<Long, List<Event>> revisions =
                response.getEventsList().stream()
                        .collect(
                                Collectors.groupingBy(
                                        event -> event.getKv().getModRevision(),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        revisions.forEach((revision, events) -> {
            broken |= !recording.mayFollow(revision);
            if (!broken) {
                recording.add(new Commit(revision, events, now));
            }
        });
        // Clients compact only what is recorded.
        broken |= response.getCompactRevision() > 0;
        if (broken) {
            recording.add(
                    Guarantee.WATCHES.broken(
                            now,
                            "after revision %d, a watch of all keys at %s got {%s}"
                                    .formatted(
                                            recording.recordedRevision(),
                                            member,
                                            MessageText.of(response))));
        }
    }
}
