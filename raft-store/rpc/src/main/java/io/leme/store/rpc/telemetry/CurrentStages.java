package io.leme.store.rpc.telemetry;

import io.leme.store.telemetry.StageRecorder;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The result that is being sent on this thread, if it records its stages. The code that sends it
/// knows the stages; the interceptor that sees the call close knows how long the call took; between
/// the two there is only gRPC, on the same thread.
///
/// Threads: any; nothing is allocated for a call.
public final class CurrentStages {
    // There is one instance for a client port, so threads do not accumulate values.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable StageRecorder> current = new ThreadLocal<>();

    /// `result` is being sent until [#end] is called. Ignored if it has no stages.
    public void begin(CompletableFuture<?> result) {
        if (result instanceof StageRecorder staged) {
            current.set(staged);
        }
    }

    public void end() {
        current.set(null);
    }

    Optional<StageRecorder> staged() {
        return Optional.ofNullable(current.get());
    }
}
