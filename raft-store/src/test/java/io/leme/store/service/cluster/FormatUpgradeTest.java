package io.leme.store.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.command.Command;
import io.leme.store.command.RaiseFormat;
import io.leme.store.command.Result;
import io.leme.store.service.AppointedLeadership;
import io.leme.store.service.DirectCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class FormatUpgradeTest {
    private static final List<Long> MEMBERS = List.of(1L, 2L, 3L);

    private final DirectCalls calls = new DirectCalls();
    private final List<Command> proposed = new ArrayList<>();
    private final CompletableFuture<Result> outcome = new CompletableFuture<>();
    private long useful = 2;
    private long inUse = 1;
    private final FormatUpgrade leader = member(1, 2);
    private final FormatUpgrade follower = member(2, 2);

    @Test
    void theLeaderProposesOnceWhenEveryMemberAgrees() {
        leader.run();
        var _ = member(3, 1);
        leader.run();
        var _ = member(3, 3);
        follower.run();
        assertThat(proposed).isEmpty();

        leader.run();
        leader.run();
        inUse = 2;
        outcome.complete(new Result.Done(1));
        leader.run();

        assertThat(proposed).containsExactly(new RaiseFormat(2, MEMBERS));
    }

    @Test
    void aCommandWithoutEffectIsProposedAgain() {
        var _ = member(3, 2);
        outcome.complete(new Result.Done(1));

        leader.run();
        leader.run();

        assertThat(proposed).hasSize(2);
    }

    @Test
    void nothingIsProposedWithoutAUseOrAgainstTheLeadersOwnLimit() {
        var _ = member(3, 2);

        member(1, 1).run();
        useful = 1;
        leader.run();

        assertThat(proposed).isEmpty();
    }

    private FormatUpgrade member(long id, int allowed) {
        return new FormatUpgrade(
                new FormatUpgrade.Formats(allowed, () -> useful, () -> inUse),
                new AppointedLeadership(id, 1),
                () -> MEMBERS,
                calls.of(id),
                command -> {
                    proposed.add(command);
                    return outcome;
                });
    }
}
