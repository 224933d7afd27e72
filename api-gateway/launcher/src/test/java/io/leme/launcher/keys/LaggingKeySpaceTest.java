package io.leme.launcher.keys;

import static io.leme.client.kv.ByteSequence.utf8;
import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.RangeOptions;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.keys.space.KeyCaller;
import io.leme.gateway.keys.space.KeyRight;
import io.leme.gateway.keys.space.KeySpaces;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.space.OpenCall;
import io.leme.gateway.keys.space.SpaceContext;
import io.leme.gateway.keys.store.KeyAmounts;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.watch.KeyEvent;
import io.leme.gateway.keys.watch.NextEvents;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.ResourceList;
import io.leme.launcher.cli.TestStore;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.Reservation;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.workqueue.WorkGate;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Key spaces that nothing tells of changes, as on a gateway whose caches lag, with a small heap.
@Tag("server")
class LaggingKeySpaceTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("a");

    @TempDir static Path folder;
    @AutoClose private static TestStore store;

    private final String prefix = "/" + UUID.randomUUID();
    private final AtomicLong oldest = new AtomicLong();
    private final MemoryBudget memory = new MemoryBudget(32 << 20, System::nanoTime);
    private final ResourceCatalog catalog =
            new ResourceCatalog(List.of(new Stored("namespaces"), new Stored("resourcequotas")));

    @AutoClose
    private final KeySpaces spaces =
            new KeySpaces(
                    new SpaceContext(
                            new KeyCalls(store.client(), true, WorkGate.NONE, memory, () -> true),
                            prefix,
                            () -> catalog,
                            oldest::get,
                            System::nanoTime,
                            new Random(1)),
                    _ -> {});

    @BeforeAll
    static void start() throws Exception {
        store = new TestStore(folder);
    }

    @BeforeEach
    void createNamespace() {
        createNamespace("first-uid");
    }

    @Test
    void aNamespaceThatWasMadeAgainIsEmptyAndGetsTheWrites() {
        run(Operations.put(KEY, KEY, 0));
        createNamespace("second-uid");
        assertThat(run(Operations.get(KEY)).response().getResponseRange().getKvsList()).isEmpty();

        createNamespace("third-uid");
        run(Operations.put(KEY, KEY, 0));

        assertThat(
                        store.client()
                                .kv()
                                .range(
                                        KeyRange.prefix(utf8("/kv" + prefix)),
                                        RangeOptions.standard())
                                .kvs())
                .map(kv -> kv.key().toUtf8().replace("/kv" + prefix, ""))
                .containsExactly("/first-uid/k/a", "/third-uid/k/a");
    }

    @Test
    void aRequestAboveTheLimitOfTheStoreIsNotTakenForALargeResponse() {
        ByteString large = ByteString.copyFrom(new byte[2_200_000]);
        var put = Operations.put(KEY, large, 0).toBuilder();
        put.getRequestPutBuilder().setPrevKv(true);

        for (var operation : List.of(put.build(), Operations.get(large))) {
            assertThatThrownBy(() -> run(operation))
                    .isInstanceOfSatisfying(
                            StoreException.class,
                            failure ->
                                    assertThat(failure.family()).isEqualTo(ErrorFamily.REJECTED));
        }
    }

    @Test
    void aWatcherOfTheNamespaceBeforeHasToListAgain() throws Exception {
        long seen = run(Operations.put(KEY, KEY, 0)).revision();
        store.client().kv().delete(utf8(prefix + "/namespaces/team"));
        createNamespace("second-uid");
        long written = run(Operations.put(KEY, KEY, 0)).revision();

        assertThat(firstEvents(seen + 1)).isEqualTo(new NextEvents.Compacted(written));
        assertThat(firstEvents(1))
                .isInstanceOfSatisfying(
                        NextEvents.Events.class,
                        all ->
                                assertThat(all.events())
                                        .map(KeyEvent::revision)
                                        .containsExactly(written));
    }

    @Test
    void aWriteReservesMemoryForTheKeysThatItReturns() {
        putLargeKeys();
        assertEventually(
                () -> assertThat(spaces.with("team", NamespaceKeys::usage).keys()).isEqualTo(12));
        var put =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("large0"))
                        .setPrevKv(true)
                        .build();

        try (Reservation request = memory.requests().open(() -> {})) {
            RequestMemory.with(request, () -> run(Operations.of(put)));
            assertThat(memory.requests().usedBytes()).isGreaterThan(1 << 20);
        }
    }

    @Test
    void aDeletedNamespaceIsNotFound() {
        run(Operations.put(KEY, KEY, 0));

        store.client().kv().delete(utf8(prefix + "/namespaces/team"));

        assertThatThrownBy(() -> run(Operations.get(KEY)))
                .hasMessage("namespaces \"team\" not found");
    }

    @Test
    void revisionsBeforeTheWindowCountAsCompacted() throws Exception {
        long written = run(Operations.put(KEY, KEY, 0)).revision();
        oldest.set(run(Operations.delete(KEY)).revision());
        var past =
                Operations.of(RangeRequest.newBuilder().setKey(KEY).setRevision(written).build());

        assertThatThrownBy(
                        () -> run(Operations.of(TxnRequest.newBuilder().addSuccess(past).build())))
                .hasMessageContaining("compacted");
        assertEventually(() ->
                assertThat(firstEvents(written)).isEqualTo(new NextEvents.Compacted(oldest.get())));
    }

    @Test
    void aWatcherWhoseKeysWereQuietResumesFromBeforeTheWindow() throws Exception {
        long seen = run(Operations.put(KEY, KEY, 0)).revision();
        run(Operations.put(KEY.concat(KEY), KEY, 0));
        long written = run(Operations.put(KEY, KEY, 0)).revision();
        oldest.set(written);

        assertEventually(() ->
                assertThat(firstEvents(seen + 1))
                        .isInstanceOfSatisfying(
                                NextEvents.Events.class,
                                all ->
                                        assertThat(all.events())
                                                .map(KeyEvent::revision)
                                                .containsExactly(written)));
    }

    @Test
    void aQuietNamespaceFollowsTheRevisionOfTheStore() throws Exception {
        try (OpenCall call = spaces.with("team", keys -> keys.open(caller()))) {
            var watch = call.watch(WatchCreateRequest.newBuilder().setKey(KEY).build());

            store.client().kv().put(utf8("elsewhere"), utf8(""));

            assertEventually(() ->
                    assertThat(call.progress(List.of(watch.watch())).orElse(0))
                            .isGreaterThan(watch.revision()));
        }
    }

    @Test
    void aResponseThatIsLargerThanTheMemoryIsNeverRead() {
        putLargeKeys();
        var all = Operations.prefix(ByteString.EMPTY);

        try (Reservation request = memory.requests().open(() -> {})) {
            assertThatThrownBy(() ->
                            RequestMemory.with(request, () -> run(Operations.of(all.build()))))
                    .hasMessageContaining("list in pages");
            assertThat(
                            RequestMemory.with(
                                            request,
                                            () -> run(Operations.of(all.setLimit(1).build())))
                                    .response()
                                    .getResponseRange()
                                    .getCount())
                    .isEqualTo(12);
        }
    }

    @Test
    void aRevisionThatIsLargerThanTheMemoryLeavesTheUsageRight() {
        putLargeKeys();
        RangeRequest large = Operations.prefix(ByteString.copyFromUtf8("large")).build();

        run(
                Operations.of(
                        DeleteRangeRequest.newBuilder()
                                .setKey(large.getKey())
                                .setRangeEnd(large.getRangeEnd())
                                .build()));

        assertEventually(() ->
                assertThat(spaces.with("team", NamespaceKeys::usage)).isEqualTo(KeyAmounts.NONE));
        run(Operations.put(KEY, KEY, 0));
    }

    @Test
    void eventsThatCanNeverFitTheMemoryMakeTheWatcherListAgain() {
        try (Reservation request = memory.requests().open(() -> {});
                OpenCall call =
                        RequestMemory.with(
                                request, () -> spaces.with("team", keys -> keys.open(caller())))) {
            assertThatThrownBy(() -> call.reserve(memory.totalBytes()))
                    .hasMessageEndingWith("list the keys again");
        }
    }

    @Test
    void openCallsAreBoundedAndReleaseTheirMemory() {
        List<OpenCall> calls = new ArrayList<>();

        assertThatThrownBy(() ->
                        IntStream.range(0, 10_000)
                                .forEach(_ ->
                                        calls.add(
                                                spaces.with("team", keys -> keys.open(caller())))))
                .hasMessageContaining("too many watchers");

        calls.forEach(OpenCall::close);
        assertThat(memory.residentBytes()).isZero();
    }

    private void putLargeKeys() {
        for (int i = 0; i < 12; i++) {
            run(
                    Operations.put(
                            ByteString.copyFromUtf8("large" + i),
                            ByteString.copyFrom(new byte[1 << 20]),
                            0));
        }
    }

    private NextEvents firstEvents(long from) throws InterruptedException {
        try (OpenCall call = spaces.with("team", keys -> keys.open(caller()))) {
            call.watch(WatchCreateRequest.newBuilder().setKey(KEY).setStartRevision(from).build());
            call.await();
            return call.poll().orElseThrow().batch();
        }
    }

    private void createNamespace(String uid) {
        store.client().kv().put(utf8(prefix + "/namespaces/team"), utf8(uid));
    }

    private NamespaceKeys.Result run(RequestOp operation) {
        return spaces.with("team", keys -> keys.run(operation, caller()));
    }

    /// Has no right to the history.
    private static KeyCaller caller() {
        var exchange =
                new Exchange(
                        new Request(
                                "GET",
                                "",
                                "",
                                Query.EMPTY,
                                _ -> List.of(),
                                Set::of,
                                new Credentials(List.of(), Optional.empty()),
                                "",
                                () -> new byte[0],
                                _ -> {},
                                _ -> {}));
        exchange.setInfo(KeyRight.GET.info("", "team", false));
        return new KeyCaller(exchange, _ -> Reply.text(200, ""));
    }

    /// Objects that have only the UID which is their value in the store.
    private final class Stored implements Resource {
        private final ResourceDefinition definition;

        Stored(String plural) {
            definition =
                    new ResourceDefinitionBuilder(new GroupVersion("", "v1"), plural, plural)
                            .build();
        }

        @Override
        public ResourceDefinition definition() {
            return definition;
        }

        @Override
        public ApiObject get(NamespacedName name, String resourceVersion) {
            var kv =
                    store.client()
                            .kv()
                            .get(utf8(prefix + "/namespaces/" + name.name()))
                            .first()
                            .orElseThrow(() ->
                                    ApiErrors.notFound(
                                            definition.resource().groupResource(), name.name()));
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            object.putObject("metadata").put("name", name.name()).put("uid", kv.value().toUtf8());
            return ApiObject.own(object, kv.modRevision());
        }

        @Override
        public ResourceList list(String namespace, ListOptions options) {
            return new ResourceList(
                    definition.kind().groupVersion(),
                    "List",
                    0,
                    "",
                    OptionalLong.empty(),
                    List.of());
        }
    }
}
