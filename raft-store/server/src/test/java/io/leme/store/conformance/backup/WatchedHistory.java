package io.leme.store.conformance.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.store.base.Bytes;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.conformance.process.Member;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The events of a cluster from its first revision on, as its watches tell them.
final class WatchedHistory {
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private final List<Event> events = new ArrayList<>();
    private long revision = 1;

    /// Records at least the events up to `goal`, of which none must be compacted.
    void catchUp(Member member, long goal) {
        try (var watch = member.client().open(WatchGrpc.getWatchMethod())) {
            var request = WatchRequest.newBuilder();
            request.getCreateRequestBuilder()
                    .setKey(ZERO)
                    .setRangeEnd(ZERO)
                    .setStartRevision(revision + 1);
            watch.send(request.build());
            for (int taken = 0; revision < goal; taken++) {
                for (Event event : watch.await(BOUND, taken, "events", _ -> true).getEventsList()) {
                    events.add(event);
                    revision = event.getKv().getModRevision();
                }
            }
        }
    }

    /// In the order of the keys.
    List<VersionedKeyValue> keysAt(long moment) {
        assertThat(moment).isLessThanOrEqualTo(revision);
        Map<Bytes, VersionedKeyValue> keys = new TreeMap<>();
        events.stream()
                .takeWhile(event -> event.getKv().getModRevision() <= moment)
                .forEach(event -> {
                    KeyValue kv = event.getKv();
                    Bytes key = Bytes.wrap(kv.getKey().toByteArray());
                    if (event.getType() == Event.EventType.DELETE) {
                        keys.remove(key);
                    } else {
                        keys.put(
                                key,
                                new VersionedKeyValue(
                                        key,
                                        Bytes.wrap(kv.getValue().toByteArray()),
                                        kv.getCreateRevision(),
                                        kv.getModRevision(),
                                        kv.getVersion(),
                                        kv.getLease()));
                    }
                });
        return List.copyOf(keys.values());
    }
}
