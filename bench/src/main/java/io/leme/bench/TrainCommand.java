package io.leme.bench;

import io.leme.bench.cluster.ClusterLeader;
import io.leme.bench.load.Connections;
import io.leme.bench.load.KeyGenerator;
import io.leme.bench.load.Load;
import io.leme.bench.load.LoadDriver;
import io.leme.bench.load.Loads;
import io.leme.bench.load.Pace;
import io.leme.bench.load.Phases;
import io.leme.bench.load.watch.WatchedUpdates;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Runs `leme bench train`: the load under which the launcher records the AOT cache of the member
/// at the first endpoint. That member follows in one half of the time and leads in the other.
@Command(
        name = "train",
        hidden = true,
        description = "Loads a cluster as Kubernetes does, and moves its leader.",
        mixinStandardHelpOptions = true)
final class TrainCommand implements Callable<Integer> {
    /// The updates of one role. With few in flight, a write has a log entry of its own. Many in
    /// flight make enough calls for the optimizing compiler.
    private static final List<Updates> UPDATES =
            List.of(
                    new Updates(2, 3_000, 0.25),
                    new Updates(4, 30_000, 0.1),
                    new Updates(64, 1_000, 0.25));

    /// The parts of a role's time for saturated puts, for gets, and for lists.
    private static final double PUTS = 0.25;

    private static final double GETS = 0.1;
    private static final double LISTS = 0.05;

    private static final int KEYS_PER_UPDATE_IN_FLIGHT = 10;
    private static final int KEYS_PER_LIST = 10;
    private static final int READS_IN_FLIGHT = 8;

    @Mixin private LoadOptions options = new LoadOptions();

    private int status;

    /// @param part of a role's time
    private record Updates(int inFlight, int valueBytes, double part) {}

    @Override
    public Integer call() throws InterruptedException {
        try (Connections connections = options.connect();
                ClusterLeader leadership = ClusterLeader.of(options.target())) {
            for (int leader : List.of(0, 1)) {
                leadership.moveTo(leader);
                load(connections);
            }
            // The first member may have led from the start, and has then not taken over yet.
            leadership.moveTo(0);
        }
        return status;
    }

    private void load(Connections connections) throws InterruptedException {
        for (Updates updates : UPDATES) {
            update(connections, updates);
        }
        KeyGenerator keys = keys(UPDATES.getFirst());
        Pace reads = new Pace.ClosedLoop(READS_IN_FLIGHT);
        run("gets", Loads.get(connections, keys), reads, GETS);
        run("lists", Loads.range(connections, keys, KEYS_PER_LIST, false), reads, LISTS);
        run("puts", Loads.put(connections, options.keyGenerator()), options.pace(), PUTS);
    }

    private void update(Connections connections, Updates updates) throws InterruptedException {
        KeyGenerator keys = keys(updates);
        int watchers = options.target().endpoints().size();
        try (var _ = WatchedUpdates.watch(connections, keys, watchers, phases(updates.part))) {
            Load load = WatchedUpdates.updates(connections, keys);
            run("updates", load, new Pace.ClosedLoop(updates.inFlight, true), updates.part);
        }
    }

    private static KeyGenerator keys(Updates updates) {
        String prefix = "/registry/pods/%d-bytes/".formatted(updates.valueBytes);
        return KeyGenerator.ofObjects(
                prefix, KEYS_PER_UPDATE_IN_FLIGHT * updates.inFlight, updates.valueBytes);
    }

    private void run(String what, Load load, Pace pace, double part) throws InterruptedException {
        status |= MeasurementText.print(what, new LoadDriver(load, pace, phases(part)).run());
    }

    private Phases phases(double part) {
        long roleNanos = options.phases().measure().toNanos() / 2;
        return new Phases(Duration.ZERO, Duration.ofNanos((long) (part * roleNanos)));
    }
}
