package io.leme.store.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.MemberRecord;
import io.leme.store.error.StoreError;
import io.leme.store.service.AppointedLeadership;
import io.leme.store.service.DirectCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A letter for each member, of which the first is asked: a voter that is `u`p, `d`own or `n`ever
/// started, or a started `l`earner.
class StrictReconfigCheckTest {
    private final DirectCalls calls = new DirectCalls();

    @ParameterizedTest
    @CsvSource({
        "u, false,",
        "un, false, NOT_ENOUGH_STARTED",
        "un, true, UNHEALTHY",
        "uud, false, UNHEALTHY",
        "uud, true, UNHEALTHY",
        "uuu, false,",
        "n, false, NOT_ENOUGH_STARTED",
        "uun, false, NOT_ENOUGH_STARTED",
        "uuun, false,",
        "uull, false,",
        "unll, false, NOT_ENOUGH_STARTED",
        "uuud, false,",
        "uuuud, true,",
        "uuudd, false, UNHEALTHY"
    })
    void addingNeedsAQuorumOfTheLargerCluster(String voters, boolean learner, StoreError refusal) {
        assertThat(check().refusalToAdd(members(voters), learner).join())
                .isEqualTo(Optional.ofNullable(refusal));
    }

    @ParameterizedTest
    @CsvSource({
        "u, 0, NOT_ENOUGH_STARTED",
        "uu, 1,",
        "un, 1,",
        "uun, 1, NOT_ENOUGH_STARTED",
        "uuun, 2,",
        "ul, 0, NOT_ENOUGH_STARTED",
        "unl, 0, NOT_ENOUGH_STARTED",
        "unl, 1,",
        "un, 0, NOT_ENOUGH_STARTED",
        "uud, 1, UNHEALTHY",
        "uud, 2,",
        "uuud, 1,",
        "uuudd, 1, UNHEALTHY"
    })
    void removingNeedsAQuorumOfTheRest(String voters, int removed, StoreError refusal) {
        List<MemberRecord> members = members(voters);

        assertThat(check().refusalToRemove(members, members.get(removed)).join())
                .isEqualTo(Optional.ofNullable(refusal));
    }

    @ParameterizedTest
    @CsvSource({
        "u, true",
        "un, true",
        "unn, false",
        "uun, true",
        "uunnn, false",
        "nl, false",
        "unnl, false",
        "uunnl, true"
    })
    void promotingCountsTheLearnerAsStarted(String voters, boolean allowed) {
        assertThat(StrictReconfigCheck.mayPromote(members(voters))).isEqualTo(allowed);
    }

    private StrictReconfigCheck check() {
        return new StrictReconfigCheck(probe(0));
    }

    private MemberProbe probe(long id) {
        return new MemberProbe(new AppointedLeadership(id, 0), calls.of(id), _ -> 1);
    }

    private List<MemberRecord> members(String voters) {
        List<MemberRecord> members = new ArrayList<>();
        for (int id = 0; id < voters.length(); id++) {
            members.add(
                    new MemberRecord(
                            id,
                            voters.charAt(id) == 'n' ? "" : "m" + id,
                            List.of(),
                            List.of(),
                            voters.charAt(id) == 'l'));
            if (voters.charAt(id) == 'u' || voters.charAt(id) == 'l') {
                var _ = probe(id);
            }
        }
        return members;
    }
}
