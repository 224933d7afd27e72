package io.leme.store.rpc.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.leme.fixtures.Eventually;
import io.leme.store.rpc.call.LoopbackServer;
import io.leme.store.rpc.call.Responder;
import io.leme.wire.election.ElectionGrpc;
import io.leme.wire.election.LeaderRequest;
import io.leme.wire.election.LeaderResponse;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// An observer of an election whose changes come several at a time.
class ElectionObserverTest {
    private static final long BEFORE = 5;
    private static final long NOW = 9;
    private static final List<Event> HISTORY =
            List.of(
                    event(Event.EventType.PUT, "a", "a1", 6),
                    event(Event.EventType.PUT, "a", "a2", 7),
                    event(Event.EventType.DELETE, "a", "", 8),
                    event(Event.EventType.PUT, "b", "b1", NOW));

    private final AtomicInteger endedWatches = new AtomicInteger();
    private final LoopbackServer store =
            LoopbackServer.open(
                    List.of(new Keys().bindService(), new Watches().bindService()),
                    List.of(),
                    1024);
    private final LoopbackServer recipes =
            LoopbackServer.open(
                    List.of(new ElectionService(new LoopbackClient(store.channel())).bindService()),
                    List.of(),
                    1024);

    @AfterEach
    void close() {
        recipes.close();
        store.close();
    }

    @Test
    void whatOneMessageBringsIsSeenOneByOne() {
        Iterator<LeaderResponse> leaders =
                ElectionGrpc.newBlockingStub(recipes.channel())
                        .withDeadlineAfter(2, TimeUnit.MINUTES)
                        .observe(
                                LeaderRequest.newBuilder()
                                        .setName(ByteString.copyFromUtf8("election"))
                                        .build());

        List<String> seen = new ArrayList<>();
        while (seen.size() < 3) {
            seen.add(leaders.next().getKv().getValue().toStringUtf8());
        }

        assertThat(seen).containsExactly("a1", "a2", "b1");
    }

    @Test
    void aStalledObserverHasNoWatcherAndMissesNothing() throws Exception {
        var leaders =
                ElectionGrpc.newBlockingV2Stub(recipes.channel())
                        .observe(
                                LeaderRequest.newBuilder()
                                        .setName(ByteString.copyFromUtf8("election"))
                                        .build());
        List<String> seen = new ArrayList<>();
        seen.add(leaders.read().getKv().getValue().toStringUtf8());

        Eventually.eventually("the watcher of the leader ends", () -> endedWatches.get() == 2);
        while (seen.size() < 3) {
            seen.add(leaders.read().getKv().getValue().toStringUtf8());
        }

        assertThat(seen).containsExactly("a1", "a2", "b1");
    }

    private static Event event(Event.EventType type, String owner, String value, long revision) {
        return Event.newBuilder()
                .setType(type)
                .setKv(
                        KeyValue.newBuilder()
                                .setKey(ByteString.copyFromUtf8("election/" + owner))
                                .setValue(ByteString.copyFromUtf8(value))
                                .setModRevision(revision))
                .build();
    }

    private static ResponseHeader header(long revision) {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }

    /// Nobody leads when the observer asks first; then everything has happened.
    private static final class Keys extends KVGrpc.KVImplBase {
        private boolean asked;

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> caller) {
            RangeResponse.Builder answer = RangeResponse.newBuilder();
            if (asked) {
                answer.setHeader(header(NOW)).addKvs(HISTORY.getLast().getKv());
            } else {
                answer.setHeader(header(BEFORE));
            }
            asked = true;
            Responder.send(answer.build(), caller);
        }
    }

    /// Sends all that a watcher has missed in one message.
    private final class Watches extends WatchGrpc.WatchImplBase {
        @Override
        public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> caller) {
            return new StreamObserver<>() {
                @Override
                public void onNext(WatchRequest request) {
                    List<Event> missed =
                            HISTORY.stream()
                                    .filter(event -> isWanted(event, request.getCreateRequest()))
                                    .toList();
                    caller.onNext(
                            WatchResponse.newBuilder()
                                    .setHeader(header(NOW))
                                    .addAllEvents(missed)
                                    .build());
                }

                @Override
                public void onError(Throwable gone) {
                    endedWatches.incrementAndGet();
                }

                @Override
                public void onCompleted() {}
            };
        }

        private static boolean isWanted(Event event, WatchCreateRequest wanted) {
            ByteString key = event.getKv().getKey();
            return event.getKv().getModRevision() >= wanted.getStartRevision()
                    && (wanted.getRangeEnd().isEmpty()
                            ? key.equals(wanted.getKey())
                            : key.startsWith(wanted.getKey()));
        }
    }
}
