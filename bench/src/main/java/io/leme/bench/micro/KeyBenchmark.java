package io.leme.bench.micro;

import com.google.protobuf.ByteString;
import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.http.GrpcProtocol;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.keys.KeyApi;
import io.leme.gateway.keys.grpc.Gateways;
import io.leme.gateway.keys.space.KeyFilters;
import io.leme.gateway.keys.space.KeyLimits;
import io.leme.gateway.keys.space.SpaceContext;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.storage.etcd.GrpcSpaceWatches;
import io.leme.machinery.meta.User;
import io.leme.machinery.workqueue.WorkGate;
import io.leme.testbed.load.Loads;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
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

/// Measures the gateway's work for one put of a key, without its filters: decoding, the quota, the
/// guarded transaction, a call of an [EchoStore], and counting its event. Several threads share it.
public class KeyBenchmark extends Microbenchmark {
    private static final int WATCHERS = 100;
    private static final int BURST = 64;
    private static final Set<String> WATCHED_KINDS = Set.of("Namespace", "ResourceQuota");

    @Param({"256", "3000"})
    private int valueBytes = 256;

    private final AtomicLong nanos = new AtomicLong();
    private final Semaphore delivered = new Semaphore(0);
    private Handler keys = _ -> Reply.text(Reply.OK, "");
    private byte[] value = {};
    private byte[] message = {};
    private boolean watched;

    @Setup
    public void open() throws IOException, InterruptedException {
        var parts = new GatewayParts(WATCHED_KINDS, closer);
        var store = EchoStore.start(closer);
        var calls = new KeyCalls(store, true, WorkGate.NONE, parts.memory);
        // The clock runs fast enough for the limit of written bytes.
        var context =
                new SpaceContext(
                        calls,
                        new GrpcSpaceWatches(store),
                        "/registry",
                        () -> parts.catalog,
                        new KeyLimits(),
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
                        .before(
                                keys,
                                chains,
                                new Gateways("", List::of, () -> ""),
                                () -> true,
                                Optional.empty(),
                                each -> each)
                        .handler();
        value = new byte[valueBytes];
        Arrays.fill(value, (byte) 'v');
        byte[] put =
                Loads.putRequest(ByteString.copyFromUtf8("bench/1"), ByteString.copyFrom(value))
                        .toByteArray();
        message =
                Unpooled.buffer(5 + put.length)
                        .writeByte(0)
                        .writeInt(put.length)
                        .writeBytes(put)
                        .array();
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

    private Reply send(String method, String target, byte[] body) {
        return keys.handle(
                GatewayParts.exchange(
                        method,
                        target,
                        Query.EMPTY,
                        "content-type",
                        GrpcProtocol.CONTENT_TYPE,
                        body));
    }
}
