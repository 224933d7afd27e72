package io.leme.store.ratis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.ratis.replication.ReplicationProgress.Remedy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

class ReplicationProgressTest {
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final ReplicationProgress progress = new ReplicationProgress("a", PAUSE);

    @Test
    void failuresLeadToAProbeAndThenToEverRarerCopies() {
        assertThat(remedies(_ -> progress.failed("any cause")))
                .containsExactly("PROBE at 8", "COPY at 32", "COPY at 64", "COPY at 128");
        assertThat(progress.pause()).isEqualTo(PAUSE);
    }

    @Test
    void refusalsThatGoInCirclesAreFailures() {
        assertThat(remedies(attempt -> progress.refused(attempt % 2))).contains("COPY at 34");
    }

    @Test
    void goingBackInALongConflictingLogNeedsNoRemedy() {
        assertThat(remedies(attempt -> progress.refused(1000 - attempt))).isEmpty();
        assertThat(progress.pause()).isLessThan(PAUSE);
    }

    @Test
    void followerWhoseDiskHangsGetsNoCopy() {
        assertThat(remedies(_ -> progress.timedOut())).isEmpty();
    }

    @Test
    void failuresBetweenAcceptedEntriesDoNotAddUp() {
        assertThat(
                        remedies(_ -> {
                            progress.advanced();
                            progress.failed("a lost connection");
                        }))
                .isEmpty();
    }

    private List<String> remedies(IntConsumer outcome) {
        List<String> remedies = new ArrayList<>();
        for (int attempt = 1; attempt <= 200; attempt++) {
            outcome.accept(attempt);
            if (progress.remedy() != Remedy.NONE) {
                remedies.add(progress.remedy() + " at " + attempt);
                progress.remedied();
            }
        }
        return remedies;
    }
}
