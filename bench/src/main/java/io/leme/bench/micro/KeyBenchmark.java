package io.leme.bench.micro;

import com.google.protobuf.ByteString;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.cache.CacheSettings;
import io.leme.gateway.cache.CachedObjectStores;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.GrpcProtocol;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.keys.KeyApi;
import io.leme.gateway.keys.grpc.Gateways;
import io.leme.gateway.keys.space.KeyFilters;
import io.leme.gateway.keys.space.SpaceContext;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.storage.ValueTransformer;
import io.leme.gateway.storage.format.StorageEncoding;
import io.leme.gateway.storage.format.StorageFormat;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.User;
import io.leme.machinery.workqueue.WorkGate;
import io.leme.wire.rpc.PutRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/// Measures the gateway's work for one put of a key, without its filters: decoding, the quota, the
/// guarded transaction, a call of an [EchoStore], and counting its event. Several threads share it.
public class KeyBenchmark extends Microbenchmark {
    private static final int WATCHERS = 100;
    private static final int BURST = 64;
    private static final Set<String> WATCHED_KINDS = Set.of("Namespace", "ResourceQuota");

    @Param({"256", "3000"})
    private int valueBytes = 256;

    private final Closer closer = new Closer();
    private final AtomicLong nanos = new AtomicLong();
    private final Semaphore delivered = new Semaphore(0);
    private Handler keys = _ -> Reply.text(Reply.OK, "");
    private byte[] value = {};
    private byte[] message = {};
    private boolean watched;

    @Setup
    public void open() throws IOException, InterruptedException {
        var memory = MemoryBudget.ofHeap(System::nanoTime);
        ResourceCatalog catalog = catalog(memory);
        var calls =
                new KeyCalls(
                        closer.add(closer.add(new EchoStore()).client()),
                        true,
                        WorkGate.NONE,
                        memory,
                        () -> false);
        // The clock runs fast enough for the limit of written bytes.
        var context =
                new SpaceContext(
                        calls,
                        "/registry",
                        () -> catalog,
                        () -> 0,
                        () -> nanos.addAndGet(1_000_000),
                        new Random(1));
        var chains =
                new KeyFilters.Chains(
                        _ -> new AuthenticationResult.Known(User.GATEWAY),
                        each -> each,
                        each -> each,
                        each -> each);
        keys =
                closer.add(new KeyApi(context, false, _ -> {}))
                        .before(keys, chains, new Gateways("", List::of, () -> ""));
        value = new byte[valueBytes];
        Arrays.fill(value, (byte) 'v');
        byte[] put =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("bench/1"))
                        .setValue(ByteString.copyFrom(value))
                        .build()
                        .toByteArray();
        message =
                ByteBuffer.allocate(5 + put.length)
                        .put((byte) 0)
                        .putInt(put.length)
                        .put(put)
                        .array();
    }

    private ResourceCatalog catalog(MemoryBudget memory) throws InterruptedException {
        var schemas = new KindSchemas(ProtobufSchemas.load());
        var format =
                new StorageFormat(schemas, _ -> ValueTransformer.IDENTITY, StorageEncoding.JSON);
        var caches =
                closer.add(
                        new CachedObjectStores(
                                type ->
                                        new KeyObjectStore(
                                                new LatestValues(), type, format, System::nanoTime),
                                CacheSettings.STANDARD,
                                memory,
                                System::nanoTime));
        var dependencies =
                new ResourceDependencies(
                        schemas,
                        new AdmissionChain(List.of()),
                        InstantSource.system(),
                        new Random(1));
        ResourceCatalog catalog =
                BuiltInKinds.catalog(
                        dependencies,
                        type ->
                                WATCHED_KINDS.contains(type.kind().kind())
                                        ? caches.open(type)
                                        : new KeyObjectStore(
                                                new LatestValues(),
                                                type,
                                                format,
                                                System::nanoTime));
        // LatestValues lists only before the first write.
        caches.awaitDelivered(1, Duration.ofSeconds(10));
        new SystemObjectsBootstrap(catalog).run();
        return catalog;
    }

    @Benchmark
    public Reply grpcPut() {
        return send("POST", "/etcdserverpb.KV/Put", message);
    }

    @Benchmark
    public Reply restPut() {
        return send("PUT", "/kv/default/bench/1", value);
    }

    /// As [#restPut], until the event has reached 100 watchers of REST.
    @Benchmark
    @OperationsPerInvocation(BURST)
    public void fanOut() throws InterruptedException {
        for (int i = 0; !watched && i < WATCHERS; i++) {
            Reply.Source source =
                    ((Reply.Stream) send("GET", "/kv/default/?watch=1", value)).source();
            closer.add(source::stop);
            Thread.startVirtualThread(
                    new FutureTask<>(() -> {
                        source.writeTo(events -> {
                            delivered.release(events.size());
                            return true;
                        });
                        return true;
                    }));
        }
        watched = true;
        for (int i = 0; i < BURST; i++) {
            var _ = restPut();
        }
        delivered.acquire(BURST * WATCHERS);
    }

    @TearDown
    public void close() {
        closer.close();
    }

    private Reply send(String method, String target, byte[] body) {
        var headers = Map.of("content-type", List.of(GrpcProtocol.CONTENT_TYPE));
        var request =
                new Request(
                        method,
                        target,
                        target,
                        Query.EMPTY,
                        name -> headers.getOrDefault(name, List.of()),
                        headers::keySet,
                        new Credentials(List.of(), Optional.empty()),
                        "",
                        () -> body);
        return keys.handle(new Exchange(request));
    }
}
