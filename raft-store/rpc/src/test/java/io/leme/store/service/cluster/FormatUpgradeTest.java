package io.leme.store.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.command.Command;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.Result;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.service.AppointedLeadership;
import io.leme.store.service.DirectCalls;
import io.leme.store.service.OpenGate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class FormatUpgradeTest {
    private static final List<Long> MEMBERS = List.of(1L, 2L, 3L);

    private final DirectCalls calls = new DirectCalls();
    private final List<Command> proposed = new ArrayList<>();
    private final CompletableFuture<Result> outcome = new CompletableFuture<>();
    private List<Long> members = MEMBERS;
    private boolean hasLargeValues;
    private boolean isTimeAhead;
    private long inUse = 1;
    private final FormatUpgrade leader = member(1, 3);
    private final FormatUpgrade follower = member(2, 3);

    @Test
    void theLeaderProposesOnceWhenEveryMemberAgrees() {
        leader.run();
        var _ = member(3, 1);
        leader.run();
        var _ = member(3, 4);
        follower.run();
        assertThat(proposed).isEmpty();

        leader.run();
        leader.run();
        inUse = 3;
        outcome.complete(new Result.Done(1));
        leader.run();

        assertThat(proposed).containsExactly(new RaiseFormat(3, MEMBERS));
    }

    @Test
    void aCommandWithoutEffectIsProposedAgain() {
        var _ = member(3, 3);
        outcome.complete(new Result.Done(1));

        leader.run();
        leader.run();

        assertThat(proposed).hasSize(2);
    }

    @Test
    void formatTwoAloneWaitsForALargeValue() {
        var _ = member(3, 2);
        leader.run();
        assertThat(proposed).isEmpty();

        hasLargeValues = true;
        leader.run();

        assertThat(proposed).containsExactly(new RaiseFormat(2, MEMBERS));
    }

    @Test
    void formatFourWaitsForATimeThatIsAheadAndForEveryMember() {
        inUse = 3;
        FormatUpgrade upgraded = member(1, 4);
        var _ = member(2, 4);
        var _ = member(3, 4);
        upgraded.run();
        isTimeAhead = true;
        var _ = member(3, 3);
        upgraded.run();
        assertThat(proposed).isEmpty();

        var _ = member(3, 4);
        upgraded.run();

        assertThat(proposed).containsExactly(new RaiseFormat(4, MEMBERS));
    }

    @Test
    void nothingIsProposedAgainstTheLeadersOwnLimit() {
        var _ = member(3, 3);
        hasLargeValues = true;

        member(1, 1).run();

        assertThat(proposed).isEmpty();
    }

    @Test
    void clientsWaitForTheFormatOfASoleMemberEvenIfItFails() {
        members = List.of(1L);

        CompletableFuture<?> accepted = leader.beforeClients();
        assertThat(proposed).containsExactly(new RaiseFormat(3, members));
        assertThat(accepted).isNotDone();
        outcome.completeExceptionally(new StoreErrorException(StoreError.NO_LEADER));

        assertThat(accepted).isCompleted();
    }

    @Test
    void clientsDoNotWaitForOtherMembers() {
        var _ = member(3, 3);

        assertThat(leader.beforeClients()).isCompleted();
    }

    @Test
    void theFormatForLargeDeletionsIsRaisedOnlyOnRequestAndWhenAllAgree() {
        inUse = 3;
        FormatUpgrade first = member(1, 7);
        var _ = member(2, 7);
        var _ = member(3, 4);
        var _ = first.raiseTo(7);
        var _ = member(3, 7);
        first.run();
        assertThat(proposed).isEmpty();

        var _ = first.raiseTo(7);

        assertThat(proposed).containsExactly(new RaiseFormat(7, MEMBERS));
    }

    private FormatUpgrade member(long id, int allowed) {
        return new FormatUpgrade(
                new FormatUpgrade.Formats(
                        allowed, () -> hasLargeValues, () -> isTimeAhead, () -> inUse),
                new AppointedLeadership(id, 1),
                () -> members,
                calls.of(id),
                new OpenGate(),
                command -> {
                    proposed.add(command);
                    return outcome;
                });
    }
}
