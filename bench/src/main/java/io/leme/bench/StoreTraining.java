package io.leme.bench;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.leme.bench.gateway.KeyApplication;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.WatchStreams;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.GrpcLoad;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Target;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.MoveLeaderRequest;
import io.leme.wire.rpc.SnapshotRequest;
import io.leme.wire.rpc.StatusRequest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// The load under which the launcher records the AOT cache of the member at the first endpoint.
/// That member is a follower for half of the requests and the leader for the other half. Their
/// number is fixed, so that a busy machine records as much as an idle one.
///
/// @param servers get the load: the members, or their gateways
record StoreTraining(LoadCommands options, Target servers) {
    /// The most requests of one kind and role through gateways, where each costs several times as
    /// much. A method gets a profile after a few hundred calls.
    private static final int MOST_THROUGH_GATEWAYS = 400;

    private static final int IN_FLIGHT_THROUGH_GATEWAYS = 16;

    /// The updates of one role. Most are lone, because much code runs once for each log entry.
    private static final List<Updates> UPDATES =
            List.of(
                    new Updates(new Pace.ClosedLoop(1, true), 3_000, 400),
                    new Updates(new Pace.ClosedLoop(64, true), 3_000, 2_000),
                    new Updates(new Pace.ClosedLoop(2, true), 30_000, 200),
                    new Updates(new Pace.OpenLoop(150, 64, Pace.Arrivals.RANDOM), 3_000, 400));

    private static final int PUTS = 4_000;
    private static final int LEASES = 3_000;
    private static final int GETS = 2_000;
    private static final int LISTS = 600;
    private static final int HEAVY_REQUESTS = 100;
    private static final int MAX_STEPS = 100;
    private static final Phases STEP = Phases.of(Duration.ofMillis(500));

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int BYTES_OF_VALUES = 1_000_000;
    private static final int KEYS_PER_LIST = 10;
    private static final int READS_IN_FLIGHT = 8;

    private record Updates(Pace pace, int valueBytes, int count) {}

    /// Gives most unary calls a deadline, because kube-apiserver and etcdctl send one.
    private static final class Deadlines implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(
                MethodDescriptor<Q, A> method, CallOptions call, Channel next) {
            boolean limited =
                    method.getType().serverSendsOneMessage()
                            && ThreadLocalRandom.current().nextInt(4) > 0;
            return next.newCall(method, limited ? call.withDeadlineAfter(TIMEOUT) : call);
        }
    }

    static StoreTraining of(LoadCommands options) throws IOException, InterruptedException {
        CommandLine line = options.line();
        if (!line.isGiven("--gateways")) {
            return new StoreTraining(options, options.target());
        }
        var administrator = ApiEndpoint.read(Path.of(line.text("--kubeconfig")));
        var authority =
                options.target()
                        .tls()
                        .map(tls ->
                                new Target.Tls(
                                        tls.trustedCa(), Optional.empty(), Optional.empty()));
        var gateways = new Target(line.list("--gateways", URI::create), authority);
        return new StoreTraining(options, KeyApplication.create(administrator, gateways));
    }

    int run() throws InterruptedException {
        int count = options.line().number("--connections");
        try (var connections = Connections.open(servers, count, new Deadlines());
                var members = Connections.open(options.target(), 1)) {
            for (int leader : List.of(0, 1)) {
                makeLeader(leader);
                load(connections);
                if (!callsGateways()) {
                    heavyJobs(connections);
                }
                // A write to a key with compacted history takes other branches, which the profile
                // has to include.
                members.compact(members.revision(TIMEOUT) * 3 / 4, TIMEOUT);
            }
            // The first member may have led from the start, and has then not taken over yet.
            makeLeader(0);
            members.maintenance(TIMEOUT)
                    .snapshot(SnapshotRequest.getDefaultInstance())
                    .forEachRemaining(_ -> {});
        }
        return 0;
    }

    private boolean callsGateways() {
        return !servers.equals(options.target());
    }

    /// Asks the members in turn to hand over to the one at an endpoint. Only the leader accepts.
    private void makeLeader(int number) throws InterruptedException {
        try (var all = Connections.open(options.target(), options.target().endpoints().size())) {
            var member = MaintenanceGrpc.newBlockingStub(all.get(number)).withWaitForReady();
            var own = member.withDeadlineAfter(TIMEOUT).status(StatusRequest.getDefaultInstance());
            long id = own.getHeader().getMemberId();
            var move = MoveLeaderRequest.newBuilder().setTargetID(id).build();
            var method = MaintenanceGrpc.getMoveLeaderMethod();
            IntPredicate accepts =
                    i -> CallOutcome.of(all.get(i), method, move, TIMEOUT).isAnswered();
            if (!Polling.until(TIMEOUT, () -> IntStream.range(0, all.size()).anyMatch(accepts))) {
                throw new IllegalStateException("no member hands its leadership over");
            }
        }
    }

    private void load(Connections connections) throws InterruptedException {
        // Grants the leases first, because the profile has to include their expiry.
        run(GrpcLoad.of(connections, Loads::putWithNewLease), options.pace(), LEASES);
        for (Updates updates : UPDATES) {
            update(connections, updates);
        }
        KeyGenerator keys = keys(UPDATES.getFirst());
        Pace reads = new Pace.ClosedLoop(READS_IN_FLIGHT);
        run(Loads.get(connections, keys), reads, GETS);
        run(Loads.range(connections, keys, KEYS_PER_LIST, false), reads, LISTS);
        run(Loads.put(connections, options.keyGenerator()), options.pace(), PUTS);
    }

    /// Runs long ranges and large puts, because code that is compiled without them would be
    /// deoptimized at the first such request.
    private void heavyJobs(Connections connections) throws InterruptedException {
        var many = new KeyGenerator("/many/", 5_000, 500);
        var pace = new Pace.ClosedLoop(READS_IN_FLIGHT);
        Loads.putAll(connections, many);
        run(Loads.range(connections, many, many.count(), false), pace, HEAVY_REQUESTS);
        run(Loads.put(connections, new KeyGenerator("/large/", 4, 300_000)), pace, HEAVY_REQUESTS);
    }

    private void update(Connections connections, Updates updates) throws InterruptedException {
        KeyGenerator keys = keys(updates);
        int watchers = options.target().endpoints().size();
        try (var _ = WatchStreams.withPreviousValues(connections, keys, watchers)) {
            run(Loads.updates(connections, keys, true), updates.pace, updates.count);
        }
    }

    private static KeyGenerator keys(Updates updates) {
        String prefix = "/registry/pods/%d-bytes/".formatted(updates.valueBytes);
        return KeyGenerator.ofObjects(
                prefix, BYTES_OF_VALUES / updates.valueBytes, updates.valueBytes);
    }

    private void run(Load load, Pace pace, int count) throws InterruptedException {
        if (callsGateways()) {
            int slots = Math.min(pace.maxInFlight(), IN_FLIGHT_THROUGH_GATEWAYS);
            FixedCountRun.Sender inTurn =
                    (_, i, done) -> load.start((int) (i % load.connectionCount()), i, done);
            new FixedCountRun(Math.min(count, MOST_THROUGH_GATEWAYS), slots, inTurn)
                    .require("keys");
            return;
        }
        for (long done = 0; done < count; ) {
            Measurement step = new LoadDriver(load, pace, STEP).run();
            if (step.firstFailure().isPresent()) {
                throw new IllegalStateException("a request failed: " + step.firstFailure().get());
            }
            // A cluster that answers too late to be counted must not keep the training going.
            done += Math.max(count / MAX_STEPS, step.operations());
        }
    }
}
