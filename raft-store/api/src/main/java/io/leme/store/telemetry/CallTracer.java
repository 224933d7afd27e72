package io.leme.store.telemetry;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Sends traces of calls to a collector. Threads: any; nothing here waits for the collector.
public interface CallTracer extends AutoCloseable {
    /// A call that is traced. It is sent when it ends.
    interface Trace {
        /// @param code the number of the gRPC status
        /// @param stages the stages of the call, in times of the member's ticker; may be empty
        void end(int code, List<CallStages.Stage> stages);
    }

    /// Starts the trace of a call.
    ///
    /// @param method gRPC's name of the method: package and service, a slash, the method
    /// @param parent the client's trace, in W3C's `traceparent` format
    /// @param state its vendor data, in W3C's `tracestate` format
    /// @return empty when this call is not sampled
    Optional<Trace> start(String method, @Nullable String parent, @Nullable String state);

    /// Sends the remaining traces. Waits for that only briefly.
    @Override
    void close();
}
