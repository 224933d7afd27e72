package io.leme.store.follow;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.leme.store.command.Command;
import io.leme.store.command.Result;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.follow.SimulatedStandby.Seat;
import io.leme.store.rpc.call.Staleness;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.service.CallerAuthenticator;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.follow.FollowStatusRequest;
import io.leme.wire.follow.PromoteRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/// One process of a member of a [SimulatedStandby]: a real [Follower], and what it knows of Raft.
final class SimulatedFollower implements LeaderView, PeerCalls, ReadIndex {
    /// Small, so that a value above it costs little.
    static final int MAX_VALUE_BYTES = 16 << 10;

    final SeededScheduler.Host host;
    final Follower follower;

    private final SimulatedStandby standby;
    private final Seat seat;
    private final FollowerExtension extension;
    private final FollowService service;
    private final Map<Byte, Handler> handlers = new HashMap<>();
    private final List<Listener> listeners = new ArrayList<>();
    private OptionalLong leader = OptionalLong.empty();
    private long term;

    SimulatedFollower(SimulatedStandby standby, Seat seat) {
        this.standby = standby;
        this.seat = seat;
        SeededScheduler scheduler = standby.plot.scheduler;
        host = scheduler.new Host(seat.toString());
        // The monotonic clocks of two processes have nothing in common. No two readings are equal.
        var originNanos = new AtomicLong(standby.plot.random.nextLong() >> 8);
        var parts =
                new FollowerParts(
                        seat.store,
                        seat.state,
                        (command, _, _) -> propose(command),
                        this,
                        this,
                        this,
                        () -> standby.seats.stream().map(each -> each.id).toList(),
                        _ -> {},
                        () -> originNanos.incrementAndGet() + scheduler.nanos(),
                        standby.plot.random,
                        host,
                        standby.network.of(host));
        follower = new Follower(parts, standby.settings);
        var callers = new CallerAuthenticator(seat.state::auth, null, null);
        extension =
                new FollowerExtension(
                        Optional.of(follower), seat.state, this, callers, Optional.empty());
        service = new FollowService(extension, new ResponseHeaderFactory(1, this, seat.state));
    }

    private CompletableFuture<Result> propose(Command command) {
        return EnvelopeCodec.encodedSize(command) > MAX_VALUE_BYTES
                ? StoreError.REQUEST_TOO_LARGE.failedFuture()
                : standby.propose(seat, command);
    }

    void start() {
        host.run(follower::start);
    }

    void kill() {
        host.kill();
        // The interrupt keeps it from waiting for its threads in real time.
        Thread.currentThread().interrupt();
        try {
            follower.close();
        } catch (InterruptedException _) {
            return;
        }
        Thread.interrupted();
    }

    boolean claimsToBeCurrent() {
        return extension.staleness() == Staleness.CURRENT;
    }

    CompletableFuture<FollowStatus> status() {
        return ask(observer -> service.status(FollowStatusRequest.getDefaultInstance(), observer));
    }

    CompletableFuture<FollowStatus> promote(PromoteRequest request) {
        return ask(observer -> service.promote(request, observer));
    }

    private CompletableFuture<FollowStatus> ask(Consumer<StreamObserver<FollowStatus>> call) {
        if (host.isDead()) {
            return StoreError.STOPPED.failedFuture();
        }
        var response = new CompletableFuture<FollowStatus>();
        var observer =
                new StreamObserver<FollowStatus>() {
                    @Override
                    public void onNext(FollowStatus status) {
                        if (host.isDead()) {
                            onError(Status.UNAVAILABLE.asException());
                        }
                        response.complete(status);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        response.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {}
                };
        host.virtual().newThread(() -> call.accept(observer)).start();
        return response;
    }

    void learn(OptionalLong newLeader, long newTerm) {
        if (newLeader.equals(leader) && newTerm == term) {
            return;
        }
        boolean led = isLeader();
        leader = newLeader;
        term = newTerm;
        for (Listener listener : listeners) {
            if (led) {
                listener.deposed();
            }
            listener.leaderChanged(leader);
            if (isLeader()) {
                listener.elected(term);
            }
        }
    }

    @Override
    public CompletableFuture<byte[]> call(
            long member, byte kind, byte[] payload, Duration deadline) {
        var response = new CompletableFuture<byte[]>();
        Runnable fail =
                () -> response.completeExceptionally(new StoreErrorException(StoreError.TIMEOUT));
        standby.plot.scheduler.after(deadline.toMillis(), fail);
        standby.plot.scheduler.after(
                1,
                () -> {
                    SimulatedFollower peer = standby.seats.get((int) member - 1).process;
                    if (peer == null || host.isDead()) {
                        fail.run();
                    } else {
                        peer.host.run(() -> peer.handle(kind, payload, response));
                    }
                });
        return response;
    }

    private void handle(byte kind, byte[] payload, CompletableFuture<byte[]> response) {
        if (host.isDead()) {
            return;
        }
        var _ =
                handlers.get(kind)
                        .handle(payload)
                        .whenComplete((bytes, failure) -> {
                            if (failure == null && !host.isDead()) {
                                response.complete(bytes);
                            } else {
                                response.completeExceptionally(
                                        failure != null
                                                        && StoreErrorException.causeOf(failure)
                                                                instanceof StoreErrorException known
                                                ? known
                                                : new StoreErrorException(StoreError.TIMEOUT));
                            }
                        });
    }

    @Override
    public void serve(byte kind, Handler handler) {
        handlers.put(kind, handler);
    }

    @Override
    public CompletableFuture<Void> await() {
        return standby.readIndex(seat);
    }

    @Override
    public long self() {
        return seat.id;
    }

    @Override
    public OptionalLong leader() {
        return leader;
    }

    @Override
    public boolean isLeader() {
        return leader.orElse(0) == seat.id;
    }

    @Override
    public long term() {
        return term;
    }

    @Override
    public void addListener(Listener listener) {
        listeners.add(listener);
    }

    @Override
    public CompletableFuture<Void> confirmLeadership() {
        throw new AssertionError("not simulated");
    }

    @Override
    public long committedIndex() {
        throw new AssertionError("not simulated");
    }

    @Override
    public long readIndex() {
        throw new AssertionError("not simulated");
    }

    @Override
    public long appliedIndex() {
        throw new AssertionError("not simulated");
    }

    @Override
    public OptionalLong successor(LongPredicate mayLead) {
        throw new AssertionError("not simulated");
    }

    @Override
    public CompletableFuture<Void> transferTo(long member, Duration timeout) {
        throw new AssertionError("not simulated");
    }
}
