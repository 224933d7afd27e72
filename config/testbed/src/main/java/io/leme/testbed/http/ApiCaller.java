package io.leme.testbed.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.testbed.load.Polling;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/// One caller of an API server, or of the members of a cluster, with its connections. A request
/// names its slot, which belongs to one connection.
///
/// Threads: any. Callbacks run on the event loop of their connection, and must not block.
public final class ApiCaller implements AutoCloseable {
    /// Longer than the minute after which an API server gives up on a request.
    public static final Duration PATIENCE = Duration.ofSeconds(70);

    /// So much of a response has the reason for an error.
    public static final int EXCERPT_BYTES = 300;

    private final EventLoopGroup loops;
    private final boolean ownsLoops;
    private final AtomicReferenceArray<ApiChannel> channels;
    private final int slots;
    private volatile boolean reconnects;
    private volatile boolean closed;

    private ApiCaller(EventLoopGroup loops, boolean ownsLoops, int connections, int slotsEach) {
        this.loops = loops;
        this.ownsLoops = ownsLoops;
        this.channels = new AtomicReferenceArray<>(connections);
        this.slots = connections * slotsEach;
    }

    /// Opens connections to the servers in turn.
    ///
    /// @param slotsEach requests that a load has in flight on each connection
    /// @throws IOException if one can't be made
    public static ApiCaller open(
            List<ApiEndpoint> servers, HttpProtocol protocol, int connections, int slotsEach)
            throws IOException, InterruptedException {
        List<ApiChannel.Route> routes = new ArrayList<>();
        for (ApiEndpoint server : servers) {
            routes.add(new ApiChannel.Route(server, protocol, Optional.of(server.tls(protocol))));
        }
        int threads = Math.min(connections, Runtime.getRuntime().availableProcessors());
        return new ApiCaller(ApiChannel.newLoops(threads), true, connections, slotsEach)
                .dial(routes);
    }

    /// Opens one connection for another user, whom this one impersonates. It shares the threads of
    /// this caller, and ends with it at the latest.
    ///
    /// @param user empty to stay the same user
    /// @param group empty for none
    public ApiCaller impersonate(String user, String group)
            throws IOException, InterruptedException {
        ApiChannel.Route own = channels.get(0).route();
        ApiEndpoint other =
                own.endpoint().with("impersonate-user", user).with("impersonate-group", group);
        return new ApiCaller(loops, false, 1, 1)
                .dial(List.of(new ApiChannel.Route(other, own.protocol(), own.tls())));
    }

    private ApiCaller dial(List<ApiChannel.Route> routes) throws IOException, InterruptedException {
        try {
            for (int i = 0; i < channels.length(); i++) {
                channels.set(i, new ApiChannel(routes.get(i % routes.size()), loops));
                channels.get(i).awaitSocket();
            }
            for (int i = 0; i < channels.length(); i++) {
                channels.get(i).awaitHandshake();
            }
            return this;
        } catch (IOException | InterruptedException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /// From now on replaces a closed connection for its next request, as client-go does, because
    /// servers close idle connections. Requests that were in flight on it still fail.
    public ApiCaller reconnecting() {
        reconnects = true;
        return this;
    }

    /// The server of the first slot, with the credentials.
    public ApiEndpoint endpoint() {
        return channels.get(0).route().endpoint();
    }

    /// The number of slots.
    public int slots() {
        return slots;
    }

    /// Sends a request, and waits for the response.
    ///
    /// @throws IOException if the status code is none of `codes`, or there is no response
    public ApiResponse call(OutgoingRequest request, int... codes)
            throws IOException, InterruptedException {
        return attempt(request, PATIENCE).expect(codes);
    }

    /// Sends a request, and returns however it ends. A timeout or an interrupt cancels it.
    public ApiResponse attempt(OutgoingRequest request, Duration timeout)
            throws InterruptedException {
        return await(request, timeout, ended -> new ResponseReader(Integer.MAX_VALUE, ended));
    }

    /// Like [#attempt], for a watch in JSON, whose events are passed on as they arrive.
    public ApiResponse stream(
            OutgoingRequest request, Duration timeout, Consumer<ObjectHead> events)
            throws InterruptedException {
        return await(request, timeout, ended -> new WatchReader(false, events, ended));
    }

    private ApiResponse await(
            OutgoingRequest request,
            Duration timeout,
            Function<Consumer<ApiResponse>, ResponseReader> reader)
            throws InterruptedException {
        var response = new CompletableFuture<ApiResponse>();
        Runnable cancel = start(0, request, reader.apply(response::complete));
        try {
            return response.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException _) {
            cancel.run();
        } catch (InterruptedException e) {
            cancel.run();
            throw e;
        }
        return response.join();
    }

    /// Repeats a request until it gets the first of the status codes.
    ///
    /// @throws IOException if that takes too long, or it gets none of the codes
    public void awaitStatus(OutgoingRequest request, Duration longest, int... codes)
            throws IOException, InterruptedException {
        if (!Polling.until(longest, () -> call(request, codes).status() == codes[0])) {
            call(request, codes[0]);
        }
    }

    /// The current resource version of a collection.
    public long version(String collection) throws IOException, InterruptedException {
        JsonNode page = call(OutgoingRequest.get(collection + "?limit=1"), 200).json();
        return page.at("/metadata/resourceVersion").asLong();
    }

    /// Sends a request without waiting, and returns what cancels it.
    ///
    /// @param keptBytes of the beginning of the response
    public Runnable send(
            int slot, OutgoingRequest request, int keptBytes, Consumer<ApiResponse> ended) {
        return start(slot, request, new ResponseReader(keptBytes, ended));
    }

    Runnable start(int slot, OutgoingRequest request, ResponseReader reader) {
        if (isClosed()) {
            // Not at once: the callback may send the next request, which fails too.
            Thread.startVirtualThread(() -> reader.failed(new IOException("the caller is closed")));
            return () -> {};
        }
        int index = slot % channels.length();
        ApiChannel known = channels.get(index);
        return (reconnects && known.isClosed() ? reconnect(index) : known).send(request, reader);
    }

    private synchronized ApiChannel reconnect(int index) {
        if (channels.get(index).isClosed()) {
            channels.set(index, new ApiChannel(channels.get(index).route(), loops));
        }
        return channels.get(index);
    }

    /// @param requests by their numbers
    public ApiLoad load(LongFunction<OutgoingRequest> requests) {
        return new ApiLoad(this, (_, number) -> requests.apply(number));
    }

    /// Sends requests that must all succeed. `what` names them in an error.
    public void require(String what, long count, LongFunction<OutgoingRequest> requests)
            throws InterruptedException {
        load(requests).times(count).require(what);
    }

    /// Whether the slot has a connection, or gets a new one.
    boolean canSend(int slot) {
        return reconnects || !channels.get(slot % channels.length()).isClosed();
    }

    boolean isClosed() {
        return closed || loops.isShuttingDown();
    }

    /// Reads nothing from now on, like a client whose process is suspended.
    public void stopReading() {
        forEach(ApiChannel::stopReading);
    }

    /// Closes the sockets without waiting for unsent data, which fails all open requests.
    public void disconnect() {
        forEach(ApiChannel::disconnect);
    }

    @Override
    public void close() {
        if (!isClosed()) {
            closed = true;
            forEach(ApiChannel::close);
        }
        if (ownsLoops) {
            var _ = loops.shutdownGracefully(0, 500, TimeUnit.MILLISECONDS);
        }
    }

    private void forEach(Consumer<ApiChannel> action) {
        IntStream.range(0, channels.length())
                .mapToObj(channels::get)
                .filter(Objects::nonNull)
                .forEach(action);
    }
}
