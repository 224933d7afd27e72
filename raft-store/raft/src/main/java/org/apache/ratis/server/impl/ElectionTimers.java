package org.apache.ratis.server.impl;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/// Makes a server use [ElectionTimer] and [LockedElection], and election timeouts that may change
/// while it runs.
///
/// Ratis creates a timer each time a member becomes a follower, and reads the timeouts once, when
/// the server starts.
public final class ElectionTimers extends RoleInfo {
    private final LongSupplier clock;
    private final LongConsumer silences;
    private final BooleanSupplier takesPart;
    private final BooleanSupplier mayStand;

    /// Time of the last message of a leader, and its term.
    private long heardNanos;

    private long heardTerm = -1;

    private final AtomicReference<@Nullable ElectionTimer> current = new AtomicReference<>();
    private final AtomicReference<@Nullable LockedElection> election = new AtomicReference<>();

    private ElectionTimers(
            RaftServerImpl server,
            LongSupplier clock,
            LongConsumer silences,
            BooleanSupplier takesPart,
            BooleanSupplier mayStand) {
        super(server.getId());
        this.takesPart = takesPart;
        this.mayStand = mayStand;
        this.clock = clock;
        this.silences = silences;
    }

    /// Called once, before the server starts.
    ///
    /// @param clock nanoseconds; stands still while messages are not read
    /// @param silences is told before each message of a leader how long it was silent
    /// @param timeoutMillis the shortest election timeout now; the longest is half as long again
    /// @param takesPart whether this member may vote and stand now
    /// @param mayStand false while this member is to vote, but not to stand
    public static void install(
            RaftServer.Division division,
            LongSupplier clock,
            LongConsumer silences,
            LongSupplier timeoutMillis,
            BooleanSupplier takesPart,
            BooleanSupplier mayStand) {
        RaftServerImpl server = (RaftServerImpl) division;
        RatisInternals.DIVISION_PROPERTIES.set(
                server, new Timeouts(server.properties(), timeoutMillis));
        RatisInternals.ROLE.set(
                server, new ElectionTimers(server, clock, silences, takesPart, mayStand));
        // Ratis has timeouts of their own for the first election, which don't change.
        server.setFirstElection("all elections have the same timeouts");
    }

    /// Called when the last connection from the leader has ended.
    public static void leaderDisconnected(
            RaftServer.Division division, Duration configuredTimeout) {
        if (((RaftServerImpl) division).getRole() instanceof ElectionTimers timers) {
            ElectionTimer timer = timers.current.get();
            if (timer != null) {
                timer.leaderDisconnected(configuredTimeout);
            }
        }
    }

    boolean takesPart() {
        return takesPart.getAsBoolean();
    }

    @Override
    Optional<FollowerState> getFollowerState() {
        return Optional.ofNullable(current.get());
    }

    @Override
    void startFollowerState(RaftServerImpl server, Object reason) {
        ElectionTimer timer =
                new ElectionTimer(
                        server,
                        reason,
                        clock,
                        () -> heard(server.getState().getCurrentTerm()),
                        () -> takesPart() && mayStand.getAsBoolean());
        if (!current.compareAndSet(null, timer)) {
            throw new IllegalStateException("this member follows already");
        }
        timer.start();
    }

    /// Called under the server's lock. There is one leader in a term, which may also be heard again
    /// after this member has tried to replace it.
    private void heard(long term) {
        long now = clock.getAsLong();
        if (term == heardTerm) {
            silences.accept(now - heardNanos);
        }
        heardTerm = term;
        heardNanos = now;
    }

    @Override
    CompletableFuture<Void> shutdownFollowerState() {
        ElectionTimer timer = current.getAndSet(null);
        return timer == null ? CompletableFuture.completedFuture(null) : timer.stopRunning();
    }

    @Override
    void startLeaderElection(RaftServerImpl server, boolean force) {
        var begun = new LockedElection(server, force);
        if (!election.compareAndSet(null, begun)) {
            throw new IllegalStateException("this member is a candidate already");
        }
        begun.start();
    }

    @Override
    CompletableFuture<Void> shutdownLeaderElection() {
        LockedElection running = election.getAndSet(null);
        if (running != null) {
            running.stop();
        }
        return CompletableFuture.completedFuture(null);
    }

    private record Timeouts(DivisionProperties others, LongSupplier timeoutMillis)
            implements DivisionProperties {
        @Override
        public TimeDuration minRpcTimeout() {
            return TimeDuration.valueOf(timeoutMillis.getAsLong(), TimeUnit.MILLISECONDS);
        }

        @Override
        public TimeDuration maxRpcTimeout() {
            return TimeDuration.valueOf(timeoutMillis.getAsLong() * 3 / 2, TimeUnit.MILLISECONDS);
        }

        @Override
        public TimeDuration rpcSleepTime() {
            return others.rpcSleepTime();
        }

        @Override
        public TimeDuration rpcSlownessTimeout() {
            return others.rpcSlownessTimeout();
        }
    }
}
