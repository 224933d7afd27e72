package io.leme.bench.verify.recording;

import io.grpc.CallOptions;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.leme.testbed.cluster.GrpcEndpoint;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchProgressRequest;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/// A Watch call to one member, read by blocking. It keeps the responses of each of its watches.
public final class MemberWatchStream implements AutoCloseable {

    private static final Duration END_TIMEOUT = Duration.ofSeconds(1);

    /// The id in a response to a request for progress, which is meant for all watches.
    private static final long ALL_WATCHES = -1;

    private final GrpcEndpoint member;
    private final Consumer<WatchRecord> records;
    private final BlockingClientCall<WatchRequest, WatchResponse> call;
    private final Map<Long, WatchCreateRequest> requests = new HashMap<>();
    private final Map<Long, List<Delivery>> deliveries = new HashMap<>();
    private final Map<Long, List<Delivery>> open = new HashMap<>();

    /// One watch, with its responses in order, from the one that confirms its creation. They
    /// include the progress notifications of its stream.
    public record WatchRecord(
            String member, WatchCreateRequest request, List<Delivery> deliveries) {}

    public record Delivery(long receivedNanos, WatchResponse response) {}

    /// @param records gets each watch that was created, when the stream is closed
    public MemberWatchStream(GrpcEndpoint member, Consumer<WatchRecord> records) {
        this.member = member;
        this.records = records;
        this.call =
                ClientCalls.blockingBidiStreamingCall(
                        member.channel(), WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
    }

    public void create(WatchCreateRequest request, Duration longest)
            throws StatusException, InterruptedException {
        requests.put(request.getWatchId(), request);
        send(WatchRequest.newBuilder().setCreateRequest(request), longest);
    }

    public void requestProgress(Duration longest) throws StatusException, InterruptedException {
        var progress = WatchProgressRequest.getDefaultInstance();
        send(WatchRequest.newBuilder().setProgressRequest(progress), longest);
    }

    private void send(WatchRequest.Builder request, Duration longest)
            throws StatusException, InterruptedException {
        try {
            var _ = call.write(request.build(), longest.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException unconnected) {
            throw Status.DEADLINE_EXCEEDED.asException();
        }
    }

    /// @return empty if no response has come in that time
    /// @throws StatusException if the stream has ended
    public Optional<WatchResponse> receive(Duration longest)
            throws StatusException, InterruptedException {

        try {
            WatchResponse response = call.read(longest.toNanos(), TimeUnit.NANOSECONDS);
            if (response == null) {
                throw Status.UNAVAILABLE.asException();
            }
            keep(response);
            return Optional.of(response);
        } catch (TimeoutException quiet) {
            return Optional.empty();
        }
    }

    private void keep(WatchResponse response) {
        long id = response.getWatchId();
        if (response.getCreated() && id != ALL_WATCHES) {
            open.put(id, deliveries.computeIfAbsent(id, _ -> new ArrayList<>()));
        }
        var delivery = new Delivery(System.nanoTime(), response);
        open.forEach((each, received) -> {
            if (id == each || (id == ALL_WATCHES && !response.getCreated())) {
                received.add(delivery);
            }
        });
        if (response.getCanceled()) {
            open.remove(id);
        }
    }

    /// Reads to the end, because the call frees its buffers on the thread that reads.
    @Override
    public void close() throws InterruptedException {
        call.cancel("done", null);
        try {
            while (receive(END_TIMEOUT).isPresent()) {
                // The records get these responses too.
            }
        } catch (StatusException _) {
            // The cancellation has arrived.
        }
        deliveries.forEach((id, received) -> {
            WatchCreateRequest request = Objects.requireNonNull(requests.get(id), "watch id");
            records.accept(new WatchRecord(member.name(), request, received));
        });
    }
}
