package io.leme.store.service.maintenance;

import io.leme.store.command.MemberAlarm;
import io.leme.store.command.Result;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.consensus.Proposer;
import io.leme.store.consensus.ReadIndex;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Lists, raises and disarms the alarms of the cluster.
public final class Alarms {
    private final Supplier<List<MemberAlarm>> raised;
    private final Proposer proposer;
    private final ReadIndex readIndex;

    /// @param raised returns the alarms that this member knows of
    public Alarms(Supplier<List<MemberAlarm>> raised, Proposer proposer, ReadIndex readIndex) {
        this.raised = raised;
        this.proposer = proposer;
        this.readIndex = readIndex;
    }

    /// The alarms that this member knows of, without asking the leader.
    public List<MemberAlarm> known() {
        return raised.get();
    }

    public CompletableFuture<List<MemberAlarm>> list() {
        return readIndex.await().thenApply(passed -> raised.get());
    }

    /// Raises or disarms an alarm. The result holds it if it is raised now, or was until now.
    public CompletableFuture<List<MemberAlarm>> change(MemberAlarm alarm, boolean raise) {
        return proposer.propose(new SwitchAlarm(alarm, raise))
                .thenApply(Result.AlarmSwitched.class::cast)
                .thenApply(switched -> switched.known() ? List.of(alarm) : List.of());
    }
}
