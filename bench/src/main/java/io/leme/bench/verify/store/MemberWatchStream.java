package io.leme.bench.verify.store;

import io.grpc.CallOptions;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.leme.testbed.cluster.GrpcEndpoint;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A Watch call to one member, read by blocking.
final class MemberWatchStream implements AutoCloseable {
    private static final Duration WRITE_TIMEOUT = Duration.ofMillis(300);
    private static final Duration END_TIMEOUT = Duration.ofSeconds(1);

    private final BlockingClientCall<WatchRequest, WatchResponse> call;

    MemberWatchStream(GrpcEndpoint member) {
        call =
                ClientCalls.blockingBidiStreamingCall(
                        member.channel(), WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
    }

    void send(WatchRequest.Builder request) throws StatusException, InterruptedException {
        send(request, WRITE_TIMEOUT);
    }

    void send(WatchRequest.Builder request, Duration longest)
            throws StatusException, InterruptedException {
        try {
            var _ = call.write(request.build(), longest.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException unconnected) {
            throw Status.DEADLINE_EXCEEDED.asException();
        }
    }

    /// @return empty if no response has come in that time
    /// @throws StatusException if the stream has ended
    Optional<WatchResponse> receive(Duration longest) throws StatusException, InterruptedException {
        try {
            WatchResponse response = call.read(longest.toNanos(), TimeUnit.NANOSECONDS);
            if (response == null) {
                throw Status.UNAVAILABLE.asException();
            }
            return Optional.of(response);
        } catch (TimeoutException quiet) {
            return Optional.empty();
        }
    }

    /// Reads to the end, because the call frees its buffers on the thread that reads.
    @Override
    public void close() throws InterruptedException {
        call.cancel("done", null);
        try {
            Optional<WatchResponse> late;
            do {
                late = receive(END_TIMEOUT);
            } while (late.isPresent());
        } catch (StatusException _) {
            // The cancellation has arrived.
        }
    }
}
