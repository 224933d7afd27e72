package io.leme.store.service.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.Health.Part;
import io.leme.store.consensus.Health.Verdict;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.service.AppointedLeadership;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Neither a read index nor the state ever answers.
class HealthChecksTest implements ReadIndex {
    @Test
    void aHungMemberFailsBothProbesWithoutUsingItsDisk() {
        Optional<Part> log = Optional.of(Part.LOG);
        var hung = new Verdict(log, log, true, Set.of(), true);
        var checks =
                new HealthChecks(
                        new AppointedLeadership(1, 1),
                        this,
                        () -> {
                            throw new AssertionError("the state is read");
                        },
                        Duration.ofHours(1),
                        new HealthChecks.MemberState(List::of, () -> false, () -> hung));

        assertThat(checks.serializableRead())
                .isCompletedWithValue(Optional.of("the writing of the log hangs"));
        assertThat(checks.linearizableRead()).isCompletedWithValue(hung.whyAside());
    }

    @Override
    public CompletableFuture<Void> await() {
        return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<Void> confirmLeadership() {
        return new CompletableFuture<>();
    }
}
