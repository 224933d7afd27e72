package io.leme.client.config;

import io.leme.client.error.ErrorCode;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Observes each gRPC call, for metrics and traces. Its methods run on the threads that make the
/// calls, and must not block. It does not see the probes by which the client compares members.
@FunctionalInterface
public interface CallObserver {
    /// A call starts. A request that is retried makes several; watches and renewals of leases are
    /// calls that last.
    ///
    /// @param method such as `etcdserverpb.KV/Range`
    Call start(String method, Endpoint endpoint);

    /// One observed call.
    @FunctionalInterface
    interface Call {
        /// Headers to send with the call, such as `traceparent`. Names are in lower case.
        default Map<String, String> headers() {
            return Map.of();
        }

        /// The call has ended.
        ///
        /// @param code null if it succeeded
        void end(@Nullable ErrorCode code);
    }
}
