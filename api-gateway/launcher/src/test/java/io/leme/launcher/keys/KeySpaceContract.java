package io.leme.launcher.keys;

import static io.leme.client.kv.ByteSequence.utf8;
import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.launcher.keys.KeyCluster.ROOT;
import static io.leme.launcher.keys.KeyCluster.json;
import static io.leme.launcher.keys.KeyCluster.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.leme.client.LemeClient;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Compare;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.Kv;
import io.leme.client.kv.Operation;
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.Txn;
import io.leme.client.watch.WatchEvent;
import io.leme.client.watch.WatchRequest;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.launcher.cli.ConfiguredGateway;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchResponse;
import io.leme.wire.space.SpaceWatcher;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Quotas, watches and the end of a namespace, on two gateways of any store.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class KeySpaceContract {
    private KeyCluster cluster;
    private ConfiguredGateway second;

    abstract KeyCluster start(Path folder) throws Exception;

    @BeforeAll
    void startTwoGateways(@TempDir Path folder) throws Exception {
        cluster = start(folder);
        second = cluster.gatewayInProcess();
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void twoGatewaysTogetherKeepAQuota() throws Exception {
        String namespace = withQuota("'count/keys.kv.leme.io': '10'");
        List<Kv> gateways = List.of(cluster.client(ROOT, namespace).kv(), onSecond(namespace).kv());

        long written =
                IntStream.range(0, 30)
                        .mapToObj(i ->
                                gateways.get(i % 2)
                                        .putAsync(utf8("k" + i), utf8("v"), PutOptions.standard()))
                        .toList()
                        .stream()
                        .filter(put -> put.handle((_, failure) -> failure == null).join())
                        .count();

        List<KeyValue> stored =
                gateways.getFirst().range(KeyRange.all(), RangeOptions.standard()).kvs();
        assertThat(stored).hasSize(10).hasSize((int) written);
        assertThat(cluster.admin("PUT", "/kv/" + namespace + "/more", "").body())
                .contains(
                        "\"code\":403",
                        "exceeded quota: count/keys.kv.leme.io",
                        "used 10, limited to 10");
        gateways.getFirst().put(stored.getFirst().key(), utf8("a longer value"));
        gateways.getFirst().delete(stored.getLast().key());
        gateways.getLast().put(utf8("more"), utf8(""));
        cluster.put("/kv/default/beside", "");
    }

    @Test
    void aQuotaCountsWhatExistsAndShowsIt() throws Exception {
        String namespace = cluster.newNamespace();
        LemeClient client = onSecond(namespace);
        client.kv().put(utf8("a"), utf8("x".repeat(599)));
        long lease = client.leases().grant(3600).id();
        addQuota(namespace, "'kv.leme.io/bytes': '1k', 'count/leases.kv.leme.io': '1'");
        int storeLeases = cluster.store().leases().leases().size();

        assertThatThrownBy(() -> client.leases().grant(3600))
                .hasMessageContaining("exceeded quota: count/leases");
        var nested = Operation.nested(Txn.of(Operation.put(utf8("b"), utf8("x".repeat(400)))));
        var txn = Txn.when(Compare.absent(utf8("a"))).otherwise(nested);
        assertThatThrownBy(() -> client.kv().txn(txn))
                .hasMessageContaining("exceeded quota: kv.leme.io/bytes");
        client.kv().put(utf8("a"), utf8("x".repeat(999)));
        assertThat(cluster.store().leases().leases()).hasSizeLessThanOrEqualTo(storeLeases);
        client.leases().revoke(lease);

        assertEventually(() ->
                assertThat(cluster.get(quotas(namespace) + "/q").at("/status/used").toString())
                        .isEqualTo(
                                "{\"count/leases.kv.leme.io\":\"0\",\"kv.leme.io/bytes\":\"1k\"}"));
        client.leases().grant(3600);
    }

    @Test
    void aHeartbeatWorksAtTheQuotaOfLeases() throws Exception {
        String key = "/kv/" + withQuota("'count/leases.kv.leme.io': '1'") + "/worker";
        cluster.put(key + "?ttl=1h", "first");

        cluster.put(key + "?ttl=1h", "second");

        assertThat(cluster.admin("PUT", key + "2?ttl=1h", "").statusCode()).isEqualTo(403);
        assertThat(cluster.admin("GET", key, "").body()).isEqualTo("second");
    }

    @Test
    void aTransactionMayHaveAsManyOperationsAsInEtcd() throws Exception {
        Kv kv = cluster.client(ROOT, cluster.newNamespace()).kv();
        Operation[] puts =
                IntStream.range(0, 129)
                        .mapToObj(i -> Operation.put(utf8("k" + i), utf8("")))
                        .toArray(Operation[]::new);

        assertThatThrownBy(() -> kv.txn(Txn.of(puts))).hasMessageContaining("too many operations");
        assertThat(kv.txn(Txn.of(Arrays.copyOf(puts, 128))).responses()).hasSize(128);
    }

    @Test
    void watchersFromThePastAndSlowOnesMissNothing() throws Exception {
        String namespace = cluster.newNamespace();
        Kv kv = onSecond(namespace).kv();
        ByteSequence large = utf8("x".repeat(200_000));
        List<Long> revisions = new ArrayList<>();
        revisions.add(kv.put(utf8("k"), large).revision());
        String watch = "/kv/" + namespace + "/?watch=1&previous=1&from=" + revisions.getFirst();
        Iterator<String> stalled = cluster.watch(ROOT, watch);
        for (int i = 0; i < 120; i++) {
            revisions.add(kv.put(utf8("k" + i % 7), large).revision());
        }
        List<Long> seen = new CopyOnWriteArrayList<>();
        cluster.client(ROOT, namespace)
                .watches()
                .watch(
                        WatchRequest.of(KeyRange.all()).withStartRevision(revisions.getFirst()),
                        event -> seen.add(event.kv().modRevision()),
                        _ -> seen.clear());
        revisions.add(kv.put(utf8("last"), utf8("")).revision());

        for (long revision : revisions) {
            assertThat(parse(stalled.next()).path("revision").asLong()).isEqualTo(revision);
        }
        assertEventually(() -> assertThat(seen).isEqualTo(revisions));
        assertThat(kv.range(KeyRange.all(), RangeOptions.standard()).kvs()).hasSize(9);
    }

    @Test
    void aWatcherGetsTheKeysAndLeasesOfItsNamespaceFromItsGateway() throws Exception {
        String namespace = cluster.newNamespace();
        Channel channel =
                cluster.channel(second, "token", "root-token", "leme-namespace", namespace);
        var watch = WatchGrpc.newBlockingV2Stub(channel).watch();
        var create =
                WatchCreateRequest.newBuilder().setRangeEnd(SpaceLayout.NO_END).setPrevKv(true);
        // A client's own bounds must not reach the store, which would end this watcher.
        create.mergeFrom(
                SpaceWatcher.newBuilder().setFirstRevision(1L << 60).build().toByteArray());
        watch.write(io.leme.wire.rpc.WatchRequest.newBuilder().setCreateRequest(create).build());
        assertThat(watch.read().getCreated()).isTrue();

        // The namespace gets its offset only now, and through another gateway.
        LemeClient client = cluster.client(ROOT, namespace);
        client.kv()
                .put(
                        utf8("a"),
                        utf8("1"),
                        PutOptions.standard().withLease(client.leases().grant(3600, 7).id()));
        WatchResponse leased = watch.read();
        var put =
                KVGrpc.newBlockingStub(channel)
                        .put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build());
        WatchResponse replaced = watch.read();

        assertThat(leased.getEvents(0).getKv().getKey().toStringUtf8()).isEqualTo("a");
        assertThat(leased.getEvents(0).getKv().getLease()).isEqualTo(7);
        assertThat(replaced.getEvents(0).getPrevKv()).isEqualTo(leased.getEvents(0).getKv());
        assertThat(replaced.getHeader()).isEqualTo(put.getHeader());
        watch.cancel("done", null);
    }

    @Test
    void theWatchersOfAClientEndInTheStoreWithItsStream() throws Exception {
        String namespace = cluster.newNamespace();
        LemeClient client = cluster.client(ROOT, namespace);
        long listed = client.kv().get(utf8("a")).revision();
        cluster.put("/kv/default/elsewhere", "");
        int before = storeWatchers();
        var events = new CountDownLatch(200);
        for (int i = 0; i < 200; i++) {
            client.watches()
                    .watch(
                            WatchRequest.of(KeyRange.single(utf8("a")))
                                    .withStartRevision(listed + 1),
                            _ -> events.countDown(),
                            _ -> {});
        }
        client.kv().put(utf8("a"), utf8(""));
        events.await();
        assertThat(storeWatchers()).isGreaterThan(before + 100);

        client.close();

        assertEventually(() -> assertThat(storeWatchers()).isLessThan(before + 100));
    }

    @Test
    void keysAndLeasesEndWithTheirNamespace() throws Exception {
        String namespace = cluster.newNamespace();
        String path = "/api/v1/namespaces/" + namespace;
        var stored =
                KeyRange.prefix(
                        utf8("/kv/registry/" + cluster.get(path).at("/metadata/uid").asText()));
        LemeClient client = onSecond(namespace);
        client.kv()
                .put(
                        utf8("a"),
                        utf8(""),
                        PutOptions.standard().withLease(client.leases().grant(3600, 7).id()));
        long lease =
                cluster.store()
                        .kv()
                        .range(stored, RangeOptions.standard())
                        .first()
                        .orElseThrow()
                        .lease();
        Iterator<String> watch = cluster.watch(ROOT, "/kv/" + namespace + "/b?watch=1");

        json(cluster.admin("DELETE", path, ""));
        assertThatThrownBy(() -> client.kv().put(utf8("b"), utf8("")))
                .hasMessageContaining("being terminated");
        json(
                cluster.first()
                        .send(
                                "PUT",
                                path + "/finalize",
                                "{\"metadata\": {\"name\": \"%s\"}}".formatted(namespace)));
        assertEventually(
                () -> assertThat(cluster.admin("GET", path, "").statusCode()).isEqualTo(404));
        cluster.createNamespace(namespace);

        assertThat(client.kv().get(utf8("a")).kvs()).isEmpty();
        assertThat(client.leases().leases()).isEmpty();
        client.kv().put(utf8("b"), utf8("new"));
        assertThat(watch.next()).contains("\"ERROR\"");
        assertEventually(() ->
                assertThat(cluster.store().kv().range(stored, RangeOptions.standard()).kvs())
                        .isEmpty());
        assertThat(cluster.store().leases().leases()).doesNotContain(lease);
        assertThat(cluster.admin("GET", "/kv/" + namespace + "/b", "").body()).isEqualTo("new");
    }

    @Test
    void aStartRemovesOnlyTheMarkedSpacesOfNamespacesThatAreGone() throws Exception {
        String kept = "/kv/" + cluster.newNamespace() + "/a";
        cluster.put(kept, "kept");
        String living = spaceOf(cluster.newNamespace());
        cluster.store().kv().put(utf8(living + "k/a"), utf8(""));
        String unknown = "/kv/registry/" + UUID.randomUUID();
        long lease = cluster.store().leases().grant(3600).id();
        List<String> foreign =
                List.of(
                        "/kv/registry/foreign",
                        "/kv/registry/services/web",
                        "/kv/registry/services/owner",
                        "/kv/registry/b/u/k/a",
                        "/kv/registry/b/u/owner",
                        unknown + "/k/a",
                        unknown + "/l/0000000000000001");
        for (String key : foreign) {
            cluster.store()
                    .kv()
                    .put(
                            utf8(key),
                            utf8("leme /kv/registry/b/u/"),
                            PutOptions.standard().withLease(lease));
        }
        for (String space : List.of("/kv/registry/0-gone/", "/kv/registry/zz-gone/")) {
            cluster.store().kv().put(utf8(space + "k/a"), utf8(""));
            cluster.store().kv().put(utf8(space + "owner"), utf8("leme " + space));
        }

        cluster.gateway();

        assertEventually(() -> assertThat(stored("/kv/registry/zz-gone/")).isEmpty());
        assertThat(stored("/kv/registry/0-gone/")).isEmpty();
        assertThat(stored("/kv/registry/")).containsAll(foreign);
        assertThat(stored(living)).containsExactly(living + "k/a", living + "owner");
        assertThat(cluster.admin("GET", kept, "").body()).isEqualTo("kept");
    }

    @Test
    void aSpaceIsMarkedAfterItsFirstPut() throws Exception {
        String empty = spaceOf(cluster.newNamespace());
        String written = cluster.newNamespace();

        cluster.put("/kv/" + written + "/a", "");

        assertEventually(() -> assertThat(stored(spaceOf(written) + "owner")).hasSize(1));
        assertThat(stored(empty)).isEmpty();
    }

    private String spaceOf(String namespace) throws Exception {
        return "/kv/registry/%s/"
                .formatted(
                        cluster.get("/api/v1/namespaces/" + namespace)
                                .at("/metadata/uid")
                                .asText());
    }

    private List<String> stored(String prefix) {
        return cluster
                .store()
                .kv()
                .range(KeyRange.prefix(utf8(prefix)), RangeOptions.standard())
                .kvs()
                .stream()
                .map(each -> each.key().toUtf8())
                .toList();
    }

    @Test
    void aReadOnlyGatewayReadsAndWatches() throws Exception {
        String namespace = cluster.newNamespace();
        LemeClient writer = cluster.client(ROOT, namespace);
        long lease = writer.leases().grant(3600).id();
        writer.kv().put(utf8("a"), utf8(""), PutOptions.standard().withLease(lease));
        LemeClient reader =
                cluster.client(
                        cluster.gateway("--read-only"), "namespace/" + namespace, "root-token");
        var event = new CompletableFuture<WatchEvent>();
        reader.watches().watch(KeyRange.all(), event::complete).created().get();

        assertThat(reader.kv().get(utf8("a")).first().orElseThrow().lease()).isEqualTo(lease);
        assertThatThrownBy(() -> reader.kv().delete(utf8("a"))).hasMessageContaining("read-only");
        assertThatThrownBy(() -> reader.leases().keepAliveOnce(lease))
                .hasMessageContaining("read-only");
        assertThatThrownBy(() -> reader.leases().revoke(lease)).hasMessageContaining("read-only");
        writer.leases().revoke(lease);
        assertThat(event.get().type()).isEqualTo(WatchEvent.Type.DELETE);
    }

    @Test
    void theMembersAreTheGateways() {
        LemeClient client = cluster.client(ROOT, "default");

        assertEventually(() ->
                assertThat(
                                client.maintenance().members(false).stream()
                                        .flatMap(each -> each.clientUrls().stream()))
                        .contains(
                                second.url().replace("127.0.0.1", "localhost"),
                                cluster.first().url().replace("127.0.0.1", "localhost")));
    }

    private LemeClient onSecond(String namespace) {
        return cluster.client(second, "namespace/" + namespace, "root-token");
    }

    private String withQuota(String hard) throws Exception {
        String namespace = cluster.newNamespace();
        addQuota(namespace, hard);
        return namespace;
    }

    private void addQuota(String namespace, String hard) throws Exception {
        cluster.create(
                quotas(namespace),
                "{'metadata': {'name': 'q'}, 'spec': {'hard': {%s}}}".formatted(hard));
        for (ConfiguredGateway gateway : List.of(cluster.first(), second)) {
            assertEventually(() ->
                    assertThat(gateway.get(quotas(namespace) + "?resourceVersion=0").body())
                            .contains("\"q\""));
        }
    }

    private static String quotas(String namespace) {
        return "/api/v1/namespaces/" + namespace + "/resourcequotas";
    }

    private int storeWatchers() throws Exception {
        var request =
                java.net.http.HttpRequest.newBuilder(URI.create(cluster.endpoint() + "/metrics"))
                        .version(java.net.http.HttpClient.Version.HTTP_1_1)
                        .build();
        return cluster.http()
                .send(request, java.net.http.HttpResponse.BodyHandlers.ofLines())
                .body()
                .filter(line -> line.startsWith("etcd_debugging_mvcc_watcher_total"))
                .mapToInt(line -> (int) Double.parseDouble(line.replaceFirst(".* ", "")))
                .max()
                .orElseThrow();
    }
}
