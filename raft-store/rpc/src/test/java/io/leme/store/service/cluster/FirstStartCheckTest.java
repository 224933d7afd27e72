package io.leme.store.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.Membership.Peer;
import io.leme.store.consensus.Voter.History;
import io.leme.store.service.DirectCalls;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Member 1 has started without data.
class FirstStartCheckTest {
    private final ListedMembership log = new ListedMembership();
    private final DirectCalls calls = new DirectCalls();
    private final RecordedVoter voter = new RecordedVoter();
    private final ScheduledThreadPoolExecutor disk = new ScheduledThreadPoolExecutor(1);

    @AfterEach
    void stop() {
        disk.shutdownNow();
    }

    /// A letter for each other member: it `k`nows of an earlier start, `d`enies one, is `s`ilent,
    /// or is a `l`earner that denies.
    @ParameterizedTest
    @CsvSource({
        "ds, INTACT",
        "dk, LOST",
        "ss, UNKNOWN",
        "ddss, INTACT",
        "dsss, UNKNOWN",
        "dddk, LOST",
        "sssk, LOST",
        "ssll, UNKNOWN"
    })
    void oneMemberThatKnowsOrAQuorumThatDeniesDecides(String others, History expected)
            throws Exception {
        log.peers.add(ListedMembership.peer(1));
        for (int i = 0; i < others.length(); i++) {
            char part = others.charAt(i);
            log.peers.add(new Peer(i + 2, "log", i + 2, part == 'l'));
            if (part != 's') {
                answer(i + 2, part == 'k');
            }
        }

        CompletableFuture<Void> known = check();
        disk.submit(() -> {}).get();

        assertThat(voter.history()).isEqualTo(expected);
        assertThat(known.isDone()).isEqualTo(expected != History.UNKNOWN);
    }

    @Test
    void aJoiningMemberAsksUntilItHasAConfiguration() throws Exception {
        answer(2, false);
        CompletableFuture<Void> known = check();
        disk.submit(() -> assertThat(known).isNotDone()).get();

        disk.execute(() -> log.peers.add(ListedMembership.peer(2)));

        known.get(1, TimeUnit.MINUTES);
        assertThat(voter.history()).isEqualTo(History.INTACT);
    }

    private CompletableFuture<Void> check() {
        var check = new FirstStartCheck(1, voter, log, calls.of(1), disk);
        check.start();
        return check.known();
    }

    private void answer(long member, boolean knows) {
        var cluster =
                new ClusterDescription(
                        7, Map.of(1L, List.of("http://a:1")), knows ? Set.of(1L) : Set.of());
        calls.of(member)
                .serve(
                        ClusterDescription.DESCRIBE,
                        _ -> CompletableFuture.completedFuture(cluster.encode()));
    }
}
