package io.leme.bench.verify.store;

import static io.leme.bench.verify.RoundContext.any;

import io.leme.bench.verify.ActiveFaults;
import io.leme.bench.verify.store.PromoteRun.Stage;
import io.leme.testbed.fault.ClientFaults;
import io.leme.testbed.fault.FaultKind;
import io.leme.testbed.fault.NamedFault;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/// The faults of one switch. Each begins at a stage of the promotion, which is too short for a
/// random schedule to hit it.
final class SwitchFaults {
    private static final List<Integer> COUNTS = List.of(0, 0, 1, 1, 1, 2);
    private static final List<Stage> STAGES =
            List.of(
                    Stage.COMPARISON,
                    Stage.PLAN,
                    Stage.REQUEST,
                    Stage.HOLD,
                    Stage.HOLD,
                    Stage.FENCE,
                    Stage.FENCE,
                    Stage.FENCE,
                    Stage.RESULT);
    private static final int MAX_SHORT_MILLIS = 500;

    /// Outlasts the time after which a standby aborts its promotion.
    private static final int LONG_MILLIS = 11_000;

    private static final int FAULTS_FOR_ONE_LONG = 30;

    private final ActiveFaults active;
    private final RandomGenerator random;
    private final List<Planned> planned = new ArrayList<>();
    private final List<Begun> begun = new ArrayList<>();

    private record Planned(Stage stage, NamedFault type) {}

    record Begun(String fault, Stage stage) {}

    SwitchFaults(
            ClusterPair pair, Set<FaultKind> kinds, ActiveFaults active, RandomGenerator random) {
        this.active = active;
        this.random = random;
        var ofSource = new HashSet<>(kinds);
        ofSource.removeIf(kind -> kind == FaultKind.CLOCK_JUMP && pair.source().isEtcd());
        var places = new ArrayList<List<NamedFault>>();
        places.add(named("source-", pair.source().faults().types(ofSource)));
        places.add(named("follower-", pair.follower().faults().types(kinds)));
        places.add(named("link-", ClientFaults.ofStandby(pair.source().links(), kinds)));
        places.removeIf(List::isEmpty);
        for (int left = places.isEmpty() ? 0 : any(COUNTS, random); left > 0; left--) {
            planned.add(new Planned(any(STAGES, random), any(any(places, random), random)));
        }
    }

    private static List<NamedFault> named(String prefix, List<NamedFault> types) {
        return types.stream()
                .map(its -> new NamedFault(prefix + its.name(), its.injector()))
                .toList();
    }

    void beginDue(PromoteRun command) throws IOException, InterruptedException {
        for (Planned next : List.copyOf(planned)) {
            if (command.hasReached(next.stage)) {
                planned.remove(next);
                boolean isLong = random.nextInt(FAULTS_FOR_ONE_LONG) == 0;
                int millis = isLong ? LONG_MILLIS : random.nextInt(MAX_SHORT_MILLIS);
                active.begin(next.type, Duration.ofMillis(millis), random)
                        .ifPresent(fault -> begun.add(new Begun(fault, next.stage)));
            }
        }
    }

    /// With those that have ended.
    List<Begun> begun() {
        return List.copyOf(begun);
    }
}
