package io.leme.store.consensus.ratis.peer;

import io.leme.store.consensus.ratis.config.RatisSettings.Address;
import io.leme.store.consensus.ratis.config.RatisSettings.PeerTls;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;

/// Asks a member of a running cluster for the members of that cluster. The caller need not know the
/// cluster.
public final class DescribeClusterCall {
    private DescribeClusterCall() {}

    /// The reply of the member's handler for [#kind].
    ///
    /// @throws IOException when there is none
    public static byte[] send(Address member, Optional<PeerTls> tls, Duration timeout)
            throws IOException {
        return send(member, tls, 0, timeout);
    }

    /// @param cluster the only one that may answer; 0 for any
    static byte[] send(Address member, Optional<PeerTls> tls, long cluster, Duration timeout)
            throws IOException {
        ManagedChannel channel = PeerChannelBuilder.build(member, tls);
        try {
            CallOptions options =
                    CallOptions.DEFAULT.withDeadlineAfter(
                            timeout.toMillis(), TimeUnit.MILLISECONDS);
            return PeerReply.unwrap(
                    ClientCalls.blockingUnaryCall(
                            channel,
                            PeerProtocol.CALL,
                            options,
                            PeerProtocol.request(cluster, PeerProtocol.DESCRIBE, new byte[0])));
        } catch (StatusRuntimeException failure) {
            Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
            throw new IOException("no answer from " + member + ": " + cause.getMessage());
        } finally {
            channel.shutdownNow();
        }
    }

    /// The kind of the call, for its handler.
    public static byte kind() {
        return PeerProtocol.DESCRIBE;
    }
}
