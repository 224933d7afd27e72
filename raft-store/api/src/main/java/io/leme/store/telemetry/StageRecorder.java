package io.leme.store.telemetry;

import java.util.List;

/// A pending result that records when it passes the stages of its call.
public interface StageRecorder {
    /// The stages of the call. May be called only after the call has ended.
    List<CallStages.Stage> stages(long beganNanos, long endedNanos);
}
