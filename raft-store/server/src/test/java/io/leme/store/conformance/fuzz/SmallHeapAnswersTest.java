package io.leme.store.conformance.fuzz;

import static io.leme.store.conformance.fuzz.SmallHeapTest.LARGE;
import static io.leme.store.conformance.fuzz.SmallHeapTest.put;
import static io.leme.store.conformance.fuzz.SmallHeapTest.range;
import static io.leme.store.conformance.fuzz.SmallHeapTest.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import io.leme.store.conformance.process.WireClient;
import io.leme.store.error.StoreError;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.DeleteRangeResponse;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Collections;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What clients get from a member with the heap of a 512 MB container when it reaches a limit.
@Tag("process")
class SmallHeapAnswersTest {
    @AutoClose
    private final Cluster places = Cluster.prepare(ClusterPlan.of(Program.LEME, 1), "answers");

    private final Member member = SmallHeapTest.start(places);

    @AutoClose
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /// Apply does not keep the first result, and the second is too large only as JSON.
    @Test
    void aDeletionWhosePreviousValuesDoNotFitTakesEffectAndSaysSo() throws Exception {
        for (int i = 0; i < 60; i++) {
            var put = put((i < 40 ? "a" : "b") + i, LARGE, 0);
            member.client().call(KVGrpc.getPutMethod(), put.build()).orFail();
        }

        var answer =
                member.client()
                        .call(
                                KVGrpc.getDeleteRangeMethod(),
                                delete("a", "b").setPrevKv(true).build());
        var json = post("kv/deleterange", delete("b", "c").setPrevKv(true).build());

        assertThat(answer.failedWith(StoreError.RESULT_TOO_LARGE.text())).isTrue();
        assertThat(
                        http.send(json, BodyHandlers.ofString())
                                .body()
                                .contains(StoreError.RESULT_TOO_LARGE.text()))
                .isTrue();
        assertThat(
                        member.client()
                                .call(KVGrpc.getRangeMethod(), range("a", "c"))
                                .orFail()
                                .getCount())
                .isZero();
    }

    @Test
    void aWatchMessageThatTakesSeveralBuffersArrivesWhole() {
        byte[] value = new byte[900_000];
        new Random(1).nextBytes(value);
        for (int i = 0; i < 4; i++) {
            member.client()
                    .call(
                            KVGrpc.getPutMethod(),
                            put("k" + i, ByteString.copyFrom(value), 0).build())
                    .orFail();
        }
        var deleted = member.client().call(KVGrpc.getDeleteRangeMethod(), delete("k", "l").build());
        var stream = member.client().open(WatchGrpc.getWatchMethod());
        stream.send(
                WatchRequest.newBuilder()
                        .setCreateRequest(watchOf(deleted.orFail()).setPrevKv(true))
                        .build());

        assertThat(
                        stream.await(
                                        Duration.ofMinutes(1),
                                        0,
                                        "the deletion",
                                        each -> !each.getCreated())
                                .getEventsList())
                .extracting(
                        event -> event.getPrevKv().getValue().equals(ByteString.copyFrom(value)))
                .containsExactly(true, true, true, true);
    }

    /// The heap has room for the messages of two watchers at a time.
    @Test
    void allJsonWatchersThatReadGetALargeDeletion() throws Exception {
        var txn = TxnRequest.newBuilder();
        for (int i = 0; i < 40_000; i++) {
            txn.addSuccessBuilder().setRequestPut(put("k" + i, text("v"), 0));
            if (txn.getSuccessCount() == 100) {
                member.client().call(KVGrpc.getTxnMethod(), txn.build()).orFail();
                txn.clear();
            }
        }
        var deleted = member.client().call(KVGrpc.getDeleteRangeMethod(), delete("k", "l").build());
        var watch = watchOf(deleted.orFail());
        var request = post("watch", WatchRequest.newBuilder().setCreateRequest(watch).build());
        Callable<Integer> watcher =
                () -> {
                    try (Stream<String> lines = http.send(request, BodyHandlers.ofLines()).body()) {
                        return lines.skip(1).findFirst().orElseThrow().split("DELETE").length - 1;
                    }
                };

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var events : threads.invokeAll(Collections.nCopies(12, watcher))) {
                assertThat(events.get()).isEqualTo(40_000);
            }
        }
    }

    @Test
    void theStreamsOfOneConnectionLeaveWatchersToAnother() {
        Stream<WatchResponse> leaked = Stream.generate(() -> watch(member.client())).limit(100);

        assertThat(
                        leaked.filter(WatchResponse::getCanceled)
                                .findFirst()
                                .orElseThrow()
                                .getCancelReason())
                .isEqualTo(StoreError.TOO_MANY_WATCHERS.text());
        try (var other = new WireClient(member.address(), member.transport())) {
            assertThat(watch(other).getCancelReason()).isEmpty();
        }
    }

    private static WatchCreateRequest.Builder watchOf(DeleteRangeResponse deletion) {
        return WatchCreateRequest.newBuilder()
                .setKey(text("k"))
                .setRangeEnd(text("l"))
                .setStartRevision(deletion.getHeader().getRevision());
    }

    /// Leaves a stream open, with a watcher that takes a megabyte.
    private static WatchResponse watch(WireClient client) {
        var stream = client.open(WatchGrpc.getWatchMethod());
        stream.send(
                WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(LARGE))
                        .build());
        return stream.await(Duration.ofMinutes(1), 0, "an answer", WatchResponse::getCreated);
    }

    private HttpRequest post(String path, Message body) throws IOException {
        return HttpRequest.newBuilder(
                        URI.create(
                                "http://127.0.0.1:%d/v3/%s"
                                        .formatted(member.address().getPort(), path)))
                .POST(HttpRequest.BodyPublishers.ofString(JsonFormat.printer().print(body)))
                .build();
    }

    private static DeleteRangeRequest.Builder delete(String from, String until) {
        return DeleteRangeRequest.newBuilder().setKey(text(from)).setRangeEnd(text(until));
    }
}
