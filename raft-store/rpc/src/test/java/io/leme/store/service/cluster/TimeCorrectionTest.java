package io.leme.store.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.Applier;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.Bytes;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.MetaChange.SetTimeBack;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.Stamps;
import io.leme.store.mvcc.revision.RevisionStamp;
import io.leme.store.service.AppointedLeadership;
import io.leme.store.storage.HeapBackend;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.Table;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A sole member that writes once a minute. Revision N is written in minute N.
final class TimeCorrectionTest {
    private static final long START = 1_800_000_000_000L;
    private static final long MINUTE = 60_000;
    private static final long YEAR = Duration.ofDays(365).toMillis();

    @TempDir private Path root;
    @AutoClose private StateUnderTest state;
    private TimeCorrection correction;
    private long elapsed = MINUTE;
    private long error;

    @BeforeEach
    void open() {
        state = new StateUnderTest(root, HeapBackend::open);
        state.useStamps();
        start();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClockThatWasAheadIsOverWhenItIsRight(boolean restarts) {
        write(0, YEAR, YEAR);
        if (restarts) {
            start();
        }
        write(0, 0, YEAR, 0, 0);
        state.reopen(root);

        assertThat(minutes()).containsExactly(2L, 5L, 5L, 5L, 6L, 8L, 8L, 9L);
        try (ReadView view = state.applier().open()) {
            assertThat(new Stamps(view).atTime(START + 6 * MINUTE + 1))
                    .map(RevisionStamp::revision)
                    .contains(6L);
        }
    }

    @Test
    void aRunningMemberKnowsItsFirstClockAgainAfterAnyJumps() {
        write(YEAR, 2 * YEAR, 0);

        assertThat(minutes()).containsExactly(4L, 4L, 4L);
    }

    @ParameterizedTest
    @ValueSource(longs = {4, 1_000_000})
    void aClockThatIsBehindChangesNoTimes(long minutes) {
        write(0, 0, 0, 0, 0);
        error = -minutes * MINUTE;
        start();
        write(error, 0);

        assertThat(minutes()).containsExactly(2L, 3L, 4L, 5L, 6L, 6L, 8L);
        assertThat(state.applier().format()).isEqualTo(StateFormat.STAMPS);
    }

    @Test
    void aStateThatHasOnlyFutureTimesIsSetBackAfterAnHour() {
        error = YEAR;
        start();
        write(YEAR, 0);
        elapsed += 59 * MINUTE;
        write(0);

        assertThat(minutes()).containsExactly(63L, 63L, 63L);
    }

    @Test
    void theCommandNeedsFormatFourAndItsRowIsFrozen() {
        write(0);
        state.apply(new SetTimeBack(7));
        assertThat(minutes()).containsExactly(2L);

        state.apply(new RaiseFormat(StateFormat.TIME_LIMITS, List.of()));
        state.apply(new SetTimeBack(7));

        assertThat(state.rows(Table.META))
                .containsEntry(
                        Bytes.utf8("time-limits"),
                        Bytes.wrap(HexFormat.of().parseHex("00000000000000020000000000000007")));
    }

    private void start() {
        Applier applier = state.applier();
        var clock =
                new RevisionClock(
                        () -> Instant.ofEpochMilli(START + elapsed + error),
                        () -> elapsed * 1_000_000,
                        applier::format,
                        () -> applier.position().timeMillis());
        clock.confirm(new RevisionClock.Confirmed(clock.read(), 0), true);
        correction =
                new TimeCorrection(
                        clock,
                        new AppointedLeadership(1, 1),
                        applier,
                        command ->
                                CompletableFuture.completedFuture(state.apply(command).getFirst()));
        correction.run();
    }

    private void write(long... errors) {
        for (long next : errors) {
            elapsed += MINUTE;
            error = next;
            correction.run();
            if (correction.isDue()) {
                state.apply(new RaiseFormat(StateFormat.TIME_LIMITS, List.of()));
                correction.run();
            }
            state.applyAt(
                    START + elapsed + error, CommandAuthor.NONE, StateUnderTest.put("a", "v"));
        }
    }

    private List<Long> minutes() {
        try (ReadView view = state.applier().open()) {
            var stamps = new Stamps(view);
            return LongStream.rangeClosed(2, view.revision())
                    .mapToObj(revision ->
                            (stamps.of(revision).orElseThrow().timeMillis() - START) / MINUTE)
                    .toList();
        }
    }
}
