package io.leme.store.service.maintenance;

import io.leme.store.command.Alarm;
import io.leme.store.command.Result;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.consensus.Proposer;
import io.leme.store.consensus.ReadIndex;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Lists, raises and disarms the alarms of the cluster.
public final class Alarms {
    private final Supplier<List<Alarm>> raised;
    private final Proposer proposer;
    private final ReadIndex readIndex;

    /// @param raised returns the alarms that this member knows of
    public Alarms(Supplier<List<Alarm>> raised, Proposer proposer, ReadIndex readIndex) {
        this.raised = raised;
        this.proposer = proposer;
        this.readIndex = readIndex;
    }

    /// The alarms that this member knows of, without asking the leader.
    public List<Alarm> known() {
        return raised.get();
    }

    public CompletableFuture<List<Alarm>> list() {
        return readIndex.await().thenApply(passed -> raised.get());
    }

    /// Raises or disarms an alarm. The result holds it if it is raised now, or was until now.
    public CompletableFuture<List<Alarm>> change(Alarm alarm, boolean raise) {
        return proposer.propose(new SwitchAlarm(alarm, raise))
                .thenApply(Result.AlarmSwitched.class::cast)
                .thenApply(switched -> switched.known() ? List.of(alarm) : List.of());
    }
}
