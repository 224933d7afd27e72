package io.leme.store.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthUser;
import io.leme.store.auth.CallerIdentity;
import io.leme.store.base.Bytes;
import io.leme.store.base.ManualTicker;
import io.leme.store.base.Ticker;
import io.leme.store.base.Usage;
import io.leme.store.command.Command;
import io.leme.store.command.LimitedSpace;
import io.leme.store.command.Result;
import io.leme.store.command.SpaceAmounts;
import io.leme.store.error.StoreError;
import io.leme.store.fairness.Flow;
import io.leme.store.fairness.Requester;
import io.leme.store.lease.LeaseClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The leases of a single member that may hold three, and whose queue of reads never moves.
class LeaseOperationsTest {
    private final LeaseClock clock =
            new LeaseClock(
                    new ManualTicker(),
                    Duration.ofSeconds(1),
                    () -> false,
                    (_, _) -> new CompletableFuture<>());
    private final List<CompletableFuture<Result>> proposals = new ArrayList<>();
    @AutoClose private StateUnderTest state;
    private LeaseOperations leases;
    private Requester requester = Requester.MEMBER;

    @BeforeEach
    void open(@TempDir Path directory) {
        state = new StateUnderTest(directory, BackendKind.HEAP.factory());
        leases =
                new LeaseOperations(
                        this::propose,
                        new OpenGate(),
                        new AppointedLeadership(1, 1),
                        new DirectCalls().of(1),
                        clock,
                        state.applier(),
                        new LeaseOperations.Settings(
                                2,
                                3,
                                _ -> requester,
                                Duration.ofSeconds(7),
                                new Random(1),
                                new BoundedExecutor(_ -> {}),
                                new BoundedExecutor(Runnable::run)),
                        Ticker.SYSTEM);
    }

    @Test
    void aGrantBeyondTheLimitDoesNotReachTheLog() {
        LongStream.rangeClosed(1, 3).forEach(id -> clock.granted(id, 60));

        assertRefused(leases.grant(0, 60));
        assertThat(proposals).isEmpty();
        assertThat(leases.usage()).isEqualTo(new Usage(3, 3, 1));

        clock.revoked(1);
        assertThat(leases.grant(0, 60)).isNotDone();
    }

    @Test
    void keySpacesLeaveLeasesToOtherClients() {
        LongStream.rangeClosed(1, 2).forEach(id -> clock.granted(id, 60));
        requester =
                new Requester() {
                    @Override
                    public Flow flow() {
                        return new Flow("spaces", 1);
                    }

                    @Override
                    public LimitedSpace space() {
                        return new LimitedSpace(Bytes.utf8("a/"), SpaceAmounts.NONE);
                    }
                };

        assertRefused(leases.grant(0, 60));
        clock.revoked(2);
        assertThat(leases.grant(0, 60)).isNotDone();
        assertRefused(leases.grant(0, 60));

        requester = Requester.MEMBER;
        assertThat(leases.grant(0, 60)).isNotDone();
    }

    @Test
    void grantsCountUntilTheyHaveEnded() {
        LongStream.rangeClosed(1, 3).forEach(id -> assertThat(leases.grant(id, 60)).isNotDone());
        assertRefused(leases.grant(4, 60));

        proposals.getFirst().completeExceptionally(new IllegalStateException("exists"));
        assertThat(leases.grant(4, 60)).isNotDone();
    }

    @Test
    void leasesBeyondTheLimitAreStillRenewedAndRevoked() {
        LongStream.rangeClosed(1, 10).forEach(id -> clock.granted(id, 60));

        assertThat(leases.keepAlive(10, user())).isCompletedWithValue(60L);
        assertThat(leases.revoke(10)).isNotDone();
        assertThat(proposals).hasSize(1);
    }

    @Test
    void theRenewalOfAUserDoesNotWaitBehindRanges() {
        clock.granted(1, 60);

        assertThat(leases.ids(user())).isNotDone();
        assertThat(leases.keepAlive(1, user())).isCompletedWithValue(60L);
    }

    private static Caller user() {
        var users = new TreeMap<>(Map.of("ann", new AuthUser("ann", "", new TreeSet<>())));
        var auth = new AuthState(true, 2, users, new TreeMap<>());
        return new Caller(() -> auth, new CallerIdentity("ann", 2));
    }

    private CompletableFuture<Result> propose(Command command) {
        proposals.add(new CompletableFuture<>());
        return proposals.getLast();
    }

    private static void assertRefused(CompletableFuture<Result> grant) {
        assertThat(grant.exceptionNow()).hasMessage(StoreError.TOO_MANY_LEASES.text());
    }
}
