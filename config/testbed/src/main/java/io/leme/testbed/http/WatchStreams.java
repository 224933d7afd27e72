package io.leme.testbed.http;

import static io.leme.testbed.http.OutgoingRequest.GRPC;

import io.leme.testbed.load.Connections;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.MeasurementWindow;
import io.leme.testbed.load.Phases;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpMethod;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/// Watchers on streams with one connection each. It counts their events, measures their latency,
/// and keeps the first failure. One thread calls its methods.
public final class WatchStreams implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int WINDOW_BYTES = 1 << 20;

    private final List<ApiChannel> channels = new ArrayList<>();
    private final List<StoreWatchReader> readers = new ArrayList<>();
    private final MeasurementWindow window = new MeasurementWindow();
    private final LongConsumer revisions;
    private long created;
    private long events;
    private long taken;
    private BooleanSupplier awaited = () -> false;
    private volatile boolean closed;

    private WatchStreams(LongConsumer revisions) {
        this.revisions = revisions;
    }

    /// A watcher of all keys, with fragments.
    public static WatchCreateRequest.Builder ofPrefix(KeyGenerator keys) {
        return WatchCreateRequest.newBuilder()
                .setKey(keys.prefix())
                .setRangeEnd(Loads.endOfPrefix(keys.prefix()))
                .setFragment(true);
    }

    /// Creates watchers, assigned to the endpoints of the connections in turn, and waits until the
    /// server has confirmed all.
    public static WatchStreams watch(
            Connections connections, int watchers, IntFunction<WatchCreateRequest> requests)
            throws InterruptedException {
        return new WatchStreams(_ -> {}).open(connections, watchers, requests, Long.MAX_VALUE);
    }

    /// Creates watchers like those of API servers, with previous values.
    public static WatchStreams withPreviousValues(
            Connections connections, KeyGenerator keys, int watchers) throws InterruptedException {
        return watch(connections, watchers, _ -> ofPrefix(keys).setPrevKv(true).build());
    }

    /// Creates one watcher.
    ///
    /// @param stalled whether it reads no event until [#readOn]
    /// @param revisions receives that of each event on the network thread; an exception is a
    ///   failure
    public static WatchStreams single(
            Connections connections,
            WatchCreateRequest request,
            boolean stalled,
            LongConsumer revisions)
            throws InterruptedException {
        return new WatchStreams(revisions)
                .open(connections, 1, _ -> request, stalled ? 1 : Long.MAX_VALUE);
    }

    private WatchStreams open(
            Connections connections,
            int watchers,
            IntFunction<WatchCreateRequest> requests,
            long responses)
            throws InterruptedException {
        int streams = Math.min(connections.size(), watchers);
        try {
            for (int i = 0; i < streams; i++) {
                var own =
                        IntStream.iterate(i, n -> n < watchers, n -> n + streams)
                                .mapToObj(requests);
                channels.add(new ApiChannel(route(connections, i), connections.eventLoops()));
                readers.add(new StoreWatchReader(responses, this));
                channels.getLast().send(request(own.toList()), readers.getLast());
                channels.getLast().awaitSocket();
            }
            await("watchers were created", () -> created, watchers, TIMEOUT);
            return this;
        } catch (InterruptedException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private static ApiChannel.Route route(Connections connections, int number) {
        URI url = connections.endpoint(number);
        var trust = new ApiEndpoint.ServerTrust(Optional.of(List.of()), "");
        var server = new ApiEndpoint("store", url, trust, Optional.empty(), connections.headers());
        return new ApiChannel.Route(
                server, HttpProtocol.HTTP_2, connections.tls(number), WINDOW_BYTES);
    }

    private static OutgoingRequest request(List<WatchCreateRequest> watchers) {
        ByteBuf body = Unpooled.buffer();
        for (WatchCreateRequest create : watchers) {
            byte[] message =
                    WatchRequest.newBuilder().setCreateRequest(create).build().toByteArray();
            body.writeByte(0).writeInt(message.length).writeBytes(message);
        }
        String path = "/" + WatchGrpc.getWatchMethod().getFullMethodName();
        return new OutgoingRequest(
                HttpMethod.POST, path, ByteBufUtil.getBytes(body), GRPC, GRPC, false);
    }

    public void readOn() {
        readers.forEach(StoreWatchReader::readOn);
    }

    /// Begins the phases now. An operation is one event at one watcher, and its latency is measured
    /// from the time in its value ([Loads#stamped]).
    public void measure(Phases phases) {
        window.open(phases);
    }

    /// The result of [#measure]. Called once.
    public Measurement measurement() {
        return window.result();
    }

    public Optional<String> firstFailure() {
        return window.firstFailure();
    }

    /// The number of events so far.
    public synchronized long events() {
        return events;
    }

    /// Waits until that many events have arrived since the start.
    ///
    /// @throws IllegalStateException if a watch has failed, or after the timeout
    public void awaitEvents(long count, Duration timeout) throws InterruptedException {
        await("events have arrived", () -> events, count, timeout);
    }

    /// Waits for exactly this many events more than at the last call.
    ///
    /// @throws IllegalStateException if a watch has failed, or their number is another
    public synchronized void take(long count) throws InterruptedException {
        taken += count;
        awaitEvents(taken, TIMEOUT);
        if (events != taken) {
            throw new IllegalStateException(count + events - taken + " events instead of " + count);
        }
    }

    private synchronized void await(String what, LongSupplier count, long least, Duration timeout)
            throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        awaited = () -> count.getAsLong() >= least;
        while (!awaited.getAsBoolean() && firstFailure().isEmpty()) {
            if (deadline - System.nanoTime() <= 0) {
                throw new IllegalStateException(
                        "only %d of %d %s".formatted(count.getAsLong(), least, what));
            }
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
        awaited = () -> false;
        window.throwFailure("a watch");
    }

    /// A parser for responses that have arrived at that time.
    WatchResponseParser parserAt(long now) {
        return new WatchResponseParser((revision, sentNanos) -> {
            window.succeeded(sentNanos, now);
            revisions.accept(revision);
        });
    }

    synchronized void count(WatchResponseParser parsed) {
        created += parsed.created;
        events += parsed.events;
        if (parsed.canceled > 0) {
            failed(new IllegalStateException("the server cancelled a watcher"));
        } else if (awaited.getAsBoolean()) {
            notifyAll();
        }
    }

    synchronized void failed(Throwable cause) {
        if (!closed) {
            window.failed(cause);
            notifyAll();
        }
    }

    @Override
    public void close() {
        closed = true;
        channels.forEach(ApiChannel::close);
    }
}
