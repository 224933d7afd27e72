package io.leme.store.ratis.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.consensus.LogPosition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class AppliedIndexTest {
    private static final Duration PATIENT = Duration.ofMinutes(1);

    private final List<Runnable> completions = new ArrayList<>();
    private final AppliedIndex applied = new AppliedIndex(new LogPosition(1, 5), completions::add);

    @Test
    void whoWaitsIsToldOfTheEntryAndNotBefore() {
        CompletableFuture<Void> sixth = applied.reached(6, PATIENT);
        CompletableFuture<Void> seventh = applied.reached(7, PATIENT);
        assertThat(applied.reached(5, PATIENT)).isCompleted();

        applied.moveTo(new LogPosition(1, 6));
        completions.forEach(Runnable::run);

        assertThat(sixth).isCompleted();
        assertThat(seventh).isNotDone();
    }

    /// There may be thousands of them while nothing is applied.
    @Test
    void nobodyIsKeptWhoseTimeIsOver() {
        CompletableFuture<Void> late = applied.reached(6, Duration.ofMillis(1));
        assertThatThrownBy(late::join).hasCauseInstanceOf(TimeoutException.class);

        applied.moveTo(new LogPosition(1, 6));

        assertThat(completions).isEmpty();
    }
}
