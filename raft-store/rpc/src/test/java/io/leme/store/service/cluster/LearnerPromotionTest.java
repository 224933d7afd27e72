package io.leme.store.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.apply.MemberRecord;
import io.leme.store.apply.MemberRegistry;
import io.leme.store.consensus.Membership;
import io.leme.store.error.StoreError;
import io.leme.store.service.AppointedLeadership;
import io.leme.store.service.DirectCalls;
import io.leme.store.service.OpenGate;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LearnerPromotionTest {
    private final ListedMembership log = new ListedMembership();
    private MemberRegistry registry = registry(true);
    private final Members members =
            new Members(
                    new Members.Settings(7, List.of(), true, 1, false, _ -> 0),
                    () -> registry,
                    new OpenGate(),
                    () ->
                            _ -> {
                                registry = registry(false);
                                return CompletableFuture.completedFuture(null);
                            },
                    new AppointedLeadership(1, 1),
                    new DirectCalls().of(1),
                    log);

    @Test
    void aPromotionAndItsRepetitionAreAnsweredOnlyWhenTheMemberVotes() {
        log.peers.addAll(List.of(ListedMembership.peer(1), new Membership.Peer(2, "log", 2, true)));

        var first = members.promote(2);
        var repeated = members.promote(2);

        assertThat(members.isVoter(2)).isTrue();
        assertThat(first).isNotDone();
        assertThat(repeated).isNotDone();

        log.peers.set(1, ListedMembership.peer(2));

        assertThat(first).succeedsWithin(Duration.ofMinutes(1));
        assertThatThrownBy(repeated::join).hasRootCauseMessage(StoreError.NOT_A_LEARNER.text());
    }

    private static MemberRegistry registry(boolean secondLearns) {
        return new MemberRegistry(
                List.of(
                        new MemberRecord(1, "a", List.of("http://a:1"), List.of()),
                        new MemberRecord(2, "b", List.of("http://b:1"), List.of(), secondLearns)),
                Set.of());
    }
}
