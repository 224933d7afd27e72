package io.leme.bench.verify;

import io.leme.bench.verify.RoundReport.FaultSpan;
import io.leme.testbed.fault.AppliedFault;
import io.leme.testbed.fault.NamedFault;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The faults that have begun and not ended. The round gets each one when it ends.
public final class ActiveFaults {
    private final RoundContext round;
    private final List<ActiveFault> active = new ArrayList<>();

    record ActiveFault(String kind, AppliedFault fault, long fromNanos) {
        @Override
        public String toString() {
            return kind + " of " + fault.target();
        }
    }

    public ActiveFaults(RoundContext round) {
        this.round = round;
    }

    /// @param least before which it can't end
    /// @return its description; empty if the other faults leave no target for it
    public Optional<String> begin(NamedFault type, Duration least, RandomGenerator random)
            throws IOException, InterruptedException {
        long from = System.nanoTime();
        Optional<AppliedFault> fault = type.injector().begin(random);
        fault.ifPresent(its -> active.add(new ActiveFault(type.name(), its.lasting(least), from)));
        return fault.map(_ -> active.getLast().toString());
    }

    List<ActiveFault> all() {
        return List.copyOf(active);
    }

    List<ActiveFault> endable() {
        return active.stream().filter(each -> each.fault.canEnd().getAsBoolean()).toList();
    }

    void end(ActiveFault one) throws IOException, InterruptedException {
        active.remove(one);
        one.fault.remedy().run();
        round.add(new FaultSpan(one.kind, one.fault.target(), one.fromNanos, System.nanoTime()));
    }

    /// Ends those that can end, and returns whether none is left.
    public boolean endDue() throws IOException, InterruptedException {
        for (ActiveFault each : endable()) {
            end(each);
        }
        return active.isEmpty();
    }
}
