package io.leme.store.follow;

import io.leme.store.apply.Applier;
import io.leme.store.apply.ApplyObserver;
import io.leme.store.command.Command;
import io.leme.store.command.Envelope;
import io.leme.store.command.FollowState;
import io.leme.store.command.Result;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.config.FollowSettings;
import io.leme.store.config.StoreSettings;
import io.leme.store.consensus.LogPosition;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.follow.Plot.Step;
import io.leme.store.storage.HeapBackend;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// A cluster with `--follow`, whose members have real state machines. Its log is a list, to which a
/// leader with a quorum appends, and which the other members apply a moment later.
final class SimulatedStandby implements AutoCloseable {
    private static final int REQUEST_TIMEOUT_MILLIS = 7000;

    final String name;
    final Plot plot;
    final FollowSettings settings;
    final List<Seat> seats = new ArrayList<>();
    FakeNetwork network;

    /// Called after each entry, with the first state that has applied it.
    Consumer<Applier> onCommit;

    private final List<byte[]> log = new ArrayList<>();
    private Seat leader;
    private long term = 1;

    /// A member, whose disk outlasts its processes.
    final class Seat implements ApplyObserver {
        final long id = seats.size() + 1L;
        final StoreSettings store;
        final Applier state;
        final Map<Long, CompletableFuture<Result>> proposals = new HashMap<>();

        /// Null while it is down.
        SimulatedFollower process;

        private int applied;

        private Seat(Path root) {
            Path directory = root.resolve(name + id);
            store =
                    ((StoreSettings.Request.Start)
                                    StoreSettings.parse(
                                            List.of("--data-dir=" + directory), Map.of()))
                            .settings();
            state = new Applier(directory, HeapBackend::open, this);
            state.compactionCompleted().join();
        }

        boolean runs() {
            return process != null && !process.host.isFrozen();
        }

        void start() {
            if (process == null) {
                process = new SimulatedFollower(SimulatedStandby.this, this);
                catchUp();
                process.start();
                announce();
            }
        }

        void crash() {
            if (process != null) {
                process.kill();
                process = null;
                checkLeader();
            }
        }

        void freeze(long millis) {
            if (process != null) {
                process.host.freeze(millis);
                if (seats.size() > 1) {
                    checkLeader();
                }
            }
        }

        private void catchUp() {
            while (applied < log.size()) {
                state.apply(new LogPosition(1, applied), ByteBuffer.wrap(log.get(applied)));
                applied++;
                state.compactionCompleted().join();
            }
        }

        private void soon(Runnable task) {
            SimulatedFollower target = process;
            if (target != null) {
                plot.scheduler.after(
                        plot.random.nextInt(plot.oneIn(20) ? 400 : 10),
                        () ->
                                target.host.run(() -> {
                                    if (!target.host.isDead()) {
                                        task.run();
                                    }
                                }));
            }
        }

        @Override
        public void followed() {
            process.follower.applied();
        }

        @Override
        public void applied(Envelope envelope, List<Result> results) {
            CompletableFuture<Result> proposal = proposals.remove(envelope.sequence());
            if (proposal != null && results.getFirst() instanceof Result.Rejected(var error, _)) {
                proposal.completeExceptionally(new StoreErrorException(error));
            } else if (proposal != null) {
                proposal.complete(results.getFirst());
            }
        }

        @Override
        public String toString() {
            return name + id;
        }
    }

    SimulatedStandby(String name, Plot plot, FollowSettings settings, int size, Path root) {
        this.name = name;
        this.plot = plot;
        this.settings = settings;
        while (seats.size() < size) {
            seats.add(new Seat(root));
        }
    }

    /// The leader, if it can commit.
    Optional<Seat> leader() {
        return Optional.ofNullable(leader).filter(Seat::runs);
    }

    /// The most recent state.
    Applier state() {
        return Collections.max(seats, Comparator.comparingInt(seat -> seat.applied)).state;
    }

    FollowState.Phase phase() {
        return state().follow().state().phase();
    }

    private boolean hasQuorum() {
        return 2 * seats.stream().filter(Seat::runs).count() > seats.size();
    }

    private void checkLeader() {
        if (leader != null && !(leader.runs() && hasQuorum())) {
            depose();
        }
    }

    void depose() {
        leader = null;
        announce();
        elect();
    }

    void elect() {
        plot.scheduler.after(
                plot.random.nextInt(50, 1500),
                () -> {
                    if (leader == null && hasQuorum()) {
                        leader = plot.pick(seats.stream().filter(Seat::runs).toList());
                        term++;
                        plot.tell(leader + " leads");
                        announce();
                    } else if (leader == null) {
                        elect();
                    }
                });
    }

    private void announce() {
        for (Seat seat : seats) {
            seat.soon(() -> {
                seat.catchUp();
                seat.process.learn(
                        leader == null ? OptionalLong.empty() : OptionalLong.of(leader.id), term);
            });
        }
    }

    CompletableFuture<Result> propose(Seat origin, Command command) {
        return atLeader(result -> {
            if (Plot.TRACED) {
                plot.tell("%s commits %.400s".formatted(origin, command));
            }
            FollowState.Phase before = phase();
            origin.proposals.put((long) log.size(), result);
            log.add(EnvelopeCodec.encode(new Envelope(origin.id, log.size(), List.of(command))));
            leader.catchUp();
            onCommit.accept(leader.state);
            seats.forEach(seat -> seat.soon(seat::catchUp));
            if (phase() != before) {
                plot.tell(name + " is " + phase() + " at revision " + state().revision());
                switch (phase()) {
                    case IMPORTING -> plot.reach(Step.AFTER_DISCARD);
                    case PROMOTING -> plot.reach(Step.AFTER_PROMOTING);
                    case PROMOTED -> plot.reach(Step.AFTER_PROMOTED);
                    case NONE, FOLLOWING -> {}
                }
            }
            plot.reach(Step.ANY_ENTRY);
        });
    }

    CompletableFuture<Void> readIndex(Seat origin) {
        return atLeader(result ->
                origin.soon(() -> {
                    origin.catchUp();
                    result.complete(null);
                }));
    }

    /// Waits for a leader, as long as the caller's process lives.
    private <T> CompletableFuture<T> atLeader(Consumer<CompletableFuture<T>> action) {
        var result = new CompletableFuture<T>();
        SeededScheduler.Host caller = plot.scheduler.current();
        if (caller != null && caller.isDead()) {
            return StoreError.STOPPED.failedFuture();
        }
        plot.scheduler.after(plot.random.nextInt(1, 10), () -> attempt(caller, result, action));
        plot.scheduler.after(
                REQUEST_TIMEOUT_MILLIS,
                () -> {
                    if (!result.isDone()) {
                        result.completeExceptionally(new StoreErrorException(StoreError.TIMEOUT));
                    }
                });
        return result;
    }

    private <T> void attempt(
            SeededScheduler.Host caller,
            CompletableFuture<T> result,
            Consumer<CompletableFuture<T>> action) {
        if (leader().isPresent()) {
            action.accept(result);
            return;
        }
        plot.scheduler.after(
                200,
                () -> {
                    if (!result.isDone() && (caller == null || !caller.isDead())) {
                        attempt(caller, result, action);
                    }
                });
    }

    @Override
    public void close() {
        seats.forEach(seat -> seat.state.close());
    }
}
