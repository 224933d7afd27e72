package io.leme.bench.micro;

import static java.util.stream.Collectors.joining;

import ch.qos.logback.classic.Logger;
import com.google.protobuf.ByteString;
import io.leme.client.LemeClient;
import io.leme.client.kv.Author;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.gateway.storage.etcd.WireCalls;
import io.leme.store.StoreServer;
import io.leme.store.config.StoreSettings;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.testbed.load.KeyGenerator;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.space.Amounts;
import io.leme.wire.space.Space;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.slf4j.LoggerFactory;

/// Measures the work of three members for one put of a key, from the call of a gateway in their
/// process to its answer. They share this JVM, sync their logs, and use TLS among them. There are
/// as many keys as in `leme bench compare`.
public class ReplicatedPutBenchmark extends Microbenchmark {
    private static final int MEMBERS = 3;
    private static final int IN_FLIGHT = 256;
    private static final int KEYS = 100_000;
    private static final long UNLIMITED = 1L << 40;
    private static final SpaceLayout LAYOUT =
            new SpaceLayout("/kv/registry/", new UUID(3, 4).toString());
    private static final Author AUTHOR =
            new Author("bench", "jmh", "update", new UUID(1, 2).toString(), "");

    @Param({"256", "3000"})
    private int valueBytes = 256;

    private final List<WireCalls> members = new ArrayList<>();
    private final Semaphore slots = new Semaphore(IN_FLIGHT);
    private KeyGenerator keys = new KeyGenerator("bench/", KEYS, 0);
    private long sent;
    private volatile @Nullable Throwable failure;

    @Setup
    public void open() throws IOException {
        if (LoggerFactory.getLogger("io.leme") instanceof Logger ofMembers) {
            ofMembers.setLevel(ch.qos.logback.classic.Level.ERROR);
        }
        keys = new KeyGenerator("bench/", KEYS, valueBytes);
        Path directory = directory(closer);
        List<Integer> ports = ServerPorts.next(MEMBERS);
        List<StoreServer> servers = new ArrayList<>();
        for (int i = 0; i < MEMBERS; i++) {
            servers.add(
                    closer.add(
                            StoreServer.start(
                                    settings(directory, ports, i),
                                    (reason, cause) ->
                                            failure = new IllegalStateException(reason, cause))));
        }
        var limits = Amounts.newBuilder().setKeys(UNLIMITED).setBytes(UNLIMITED);
        Space space = Space.newBuilder().setPrefix(LAYOUT.space()).setLimits(limits).build();
        for (StoreServer server : servers) {
            server.ready().join();
            var client = LemeClient.builder().endpoints(server.openInProcess("leme-gateway"));
            members.add(new WireCalls(closer.add(client.build())).in(space));
        }
    }

    private static StoreSettings settings(Path directory, List<Integer> ports, int member) {
        List<String> peers = ports.stream().map(port -> "https://127.0.0.1:" + port).toList();
        List<String> flags =
                List.of(
                        "--name=m" + member,
                        "--data-dir=" + directory.resolve("m" + member),
                        "--listen-client-urls=http://127.0.0.1:0",
                        "--advertise-client-urls=http://127.0.0.1:0",
                        "--listen-peer-urls=" + peers.get(member),
                        "--initial-advertise-peer-urls=" + peers.get(member),
                        "--initial-cluster="
                                + IntStream.range(0, MEMBERS)
                                        .mapToObj(i -> "m" + i + "=" + peers.get(i))
                                        .collect(joining(",")),
                        "--peer-auto-tls",
                        "--quota-backend-bytes=" + UNLIMITED,
                        "--warning-unary-request-duration=1m");
        return ((StoreSettings.Request.Start) StoreSettings.parse(flags, Map.of())).settings();
    }

    /// Waits for a free slot, and sends the next member a put in a transaction, as gateways do.
    @Benchmark
    public void put() throws InterruptedException {
        slots.acquire();
        if (failure != null) {
            throw new IllegalStateException("a put has failed", failure);
        }
        long number = sent++;
        TxnRequest guarded =
                TxnRequest.newBuilder()
                        .addCompare(
                                Operations.createdAt(
                                        ByteString.copyFromUtf8("/registry/namespaces/bench"), 0))
                        .addSuccess(
                                Operations.put(
                                        LAYOUT.stored(keys.key(number)), keys.value(number), 0))
                        .build();
        var _ =
                members.get((int) (number % MEMBERS))
                        .write(KVGrpc.getTxnMethod(), guarded, AUTHOR, false)
                        .whenComplete((_, refusal) -> {
                            if (refusal != null) {
                                failure = refusal;
                            }
                            slots.release();
                        });
    }

    @TearDown(Level.Iteration)
    public void awaitAnswers() {
        slots.acquireUninterruptibly(IN_FLIGHT);
        slots.release(IN_FLIGHT);
    }
}
