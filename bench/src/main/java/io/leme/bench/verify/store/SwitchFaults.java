package io.leme.bench.verify.store;

import io.leme.bench.verify.FaultSpan;
import io.leme.bench.verify.RoundRecorder;
import io.leme.bench.verify.store.PromoteRun.Stage;
import io.leme.testbed.fault.ClientFaults;
import io.leme.testbed.fault.Fault;
import io.leme.testbed.fault.FaultKind;
import io.leme.testbed.fault.FaultType;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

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

    private final RoundRecorder recorder;
    private final RandomGenerator random;
    private final List<Planned> planned = new ArrayList<>();
    private final List<Begun> active = new ArrayList<>();
    private final List<Begun> begun = new ArrayList<>();

    private record Planned(Stage stage, FaultType type) {}

    record Begun(String kind, Stage stage, Fault fault, long nanos) {
        @Override
        public String toString() {
            return kind + " of " + fault.target() + " at " + stage;
        }
    }

    SwitchFaults(
            ClusterPair pair,
            Set<FaultKind> kinds,
            RoundRecorder recorder,
            RandomGenerator random) {
        this.recorder = recorder;
        this.random = random;
        List<FaultKind> ofSource =
                kinds.stream()
                        .filter(kind -> kind != FaultKind.CLOCK_JUMP || !pair.source().isEtcd())
                        .toList();
        List<List<FaultType>> places =
                Stream.of(
                                named("source-", pair.source().faults().types(ofSource)),
                                named("follower-", pair.follower().faults().types(kinds)),
                                named(
                                        "link-",
                                        ClientFaults.ofStandby(pair.source().links(), kinds)))
                        .filter(types -> !types.isEmpty())
                        .toList();
        for (int left = places.isEmpty() ? 0 : any(COUNTS); left > 0; left--) {
            planned.add(new Planned(any(STAGES), any(any(places))));
        }
    }

    private static List<FaultType> named(String prefix, List<FaultType> types) {
        return types.stream()
                .map(type -> new FaultType(prefix + type.name(), type.injector()))
                .toList();
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    void beginDue(PromoteRun command) throws IOException, InterruptedException {
        for (Planned next : List.copyOf(planned)) {
            if (command.hasReached(next.stage)) {
                planned.remove(next);
                long nanos = System.nanoTime();
                var least =
                        Duration.ofMillis(
                                random.nextInt(FAULTS_FOR_ONE_LONG) == 0
                                        ? LONG_MILLIS
                                        : random.nextInt(MAX_SHORT_MILLIS));
                next.type
                        .injector()
                        .begin(random)
                        .ifPresent(fault -> {
                            active.add(
                                    new Begun(
                                            next.type.name(),
                                            next.stage,
                                            fault.lasting(least),
                                            nanos));
                            begun.add(active.getLast());
                        });
            }
        }
    }

    void endDue() throws IOException, InterruptedException {
        for (Begun each : List.copyOf(active)) {
            if (each.fault.canEnd().getAsBoolean()) {
                active.remove(each);
                each.fault.remedy().run();
                recorder.add(
                        new FaultSpan(
                                each.kind, each.fault.target(), each.nanos, System.nanoTime()));
            }
        }
    }

    boolean isActive() {
        return !active.isEmpty();
    }

    /// With those that have ended.
    List<Begun> begun() {
        return List.copyOf(begun);
    }
}
