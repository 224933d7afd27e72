package io.leme.client;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.error.ErrorReason;
import io.leme.client.fake.FakeEtcd;
import io.leme.client.fake.FunctionSubscriber;
import io.leme.client.fake.RecordedWatch;
import io.leme.client.watch.WatchEvent;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// In process, where the server can send exactly the responses that the client has asked for.
final class WatchPublisherTest extends WatcherTestBase {
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    @Override
    FakeEtcd startServer() throws IOException {
        return FakeEtcd.startInProcess(store);
    }

    @Test
    void onlyRequestedEventsArriveAndClosingTheClientNeedsNoDemand() throws Exception {
        store.put("a1", "1", "a2", "2", "a3", "3");

        subscribe(seen::onEvent).request(2);

        assertThat(seen.next(2)).containsExactly("put a1=1@2", "put a2=2@2");
        client.close();
        end.get();
        assertThat(seen.unread()).isEmpty();
    }

    @Test
    void missingDemandHoldsTheServerBackAndBlocksNoThreadAndNoOtherWatcher() throws Exception {
        ExecutorService oneThread = Executors.newSingleThreadExecutor();
        client.close();
        client =
                LemeClient.builder()
                        .endpoints(etcd.endpoint())
                        .watchBufferBytes(1)
                        .executor(oneThread)
                        .build();
        try {
            Flow.Subscription subscription = subscribe(seen::onEvent);
            RecordedWatch other = new RecordedWatch();
            client.watches().watch(ALL_A, other).created().get();
            List<String> all = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                store.put("a", "1");
                all.add(other.next());
            }

            assertThat(etcd.watch().sentResponses() - all.size()).isLessThan(5);
            assertThat(seen.unread()).isEmpty();
            subscription.request(Long.MAX_VALUE);
            subscription.request(Long.MAX_VALUE);
            assertThat(seen.next(all.size())).isEqualTo(all);
        } finally {
            oneThread.shutdown();
        }
    }

    @Test
    void anErrorComesAfterTheEventsBeforeIt() throws Exception {
        store.put("a1", "1", "a2", "2");
        Flow.Subscription subscription = subscribe(seen::onEvent);
        subscription.request(1);
        assertThat(seen.next()).isEqualTo("put a1=1@2");

        etcd.watch().send(WatchResponse.newBuilder().setCanceled(true).setCompactRevision(9));
        eventually(() -> etcd.watch().openStreams() == 0);
        subscription.request(1);

        assertThatThrownBy(end::get).hasMessageContaining(ErrorReason.COMPACTED.text());
        assertThat(seen.unread()).containsExactly("put a2=2@2");
    }

    @Test
    void cancelEndsTheStreamWithoutASignal() throws Exception {
        Flow.Subscription subscription = subscribe(seen::onEvent);
        eventually(() -> etcd.watch().openStreams() == 1);

        subscription.cancel();

        eventually(() -> etcd.watch().openStreams() == 0);
        assertThat(end).isNotDone();
    }

    @Test
    void aRequestForNothingIsAnError() throws Exception {
        subscribe(seen::onEvent).request(0);

        assertThatThrownBy(end::get).hasCauseInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aThrowingSubscriberEndsItsStream() throws Exception {
        store.put("a", "1");
        Consumer<WatchEvent> throwing =
                event -> {
                    throw new IllegalStateException("thrown by the subscriber");
                };

        subscribe(throwing).request(1);

        assertThatThrownBy(end::get).hasRootCauseMessage("thrown by the subscriber");
        eventually(() -> etcd.watch().openStreams() == 0);
    }

    @Test
    void aClosedClientFailsNewSubscribers() throws Exception {
        client.close();

        subscribe(seen::onEvent);

        assertThatThrownBy(end::get).hasMessageContaining("closed by the caller");
    }

    private Flow.Subscription subscribe(Consumer<WatchEvent> onEvent) {
        return new FunctionSubscriber(onEvent, end)
                .subscribeTo(client.watches().publisher(ALL_A.withStartRevision(1)));
    }
}
