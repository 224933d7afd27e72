package io.leme.store.archive.writer;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.archive.writer.RestoreOracle.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ArchiveSimulationTest {
    private static final long FIRST_SEED = Long.getLong("leme.seed", 0);
    private static final int USUAL_SEEDS = 16;
    private static final int SEEDS = Integer.getInteger("leme.archive.seeds", USUAL_SEEDS);
    private static final int MOMENTS = Integer.getInteger("leme.archive.moments", 3);

    /// A story often waits for the threads of its states.
    private static final int THREADS = 6;

    @TempDir private Path scratch;
    private final Map<Outcome, Integer> counts = new ConcurrentSkipListMap<>();
    private final Map<Long, String> failures = new ConcurrentSkipListMap<>();

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void aMomentWithinTheRetentionIsRestoredExactlyOrRefusedAfterAnAlarm() {
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS)
                    .forEach(seed -> threads.execute(() -> run(seed, MOMENTS)));
        }

        System.out.println(SEEDS + " seeds: " + counts);
        assertThat(failures).as("failures by their seeds").isEmpty();
        // A single story, run again by its seed, may consist of losses.
        if (SEEDS >= USUAL_SEEDS) {
            assertThat(count(Outcome.EXACT)).isGreaterThan(4 * count(Outcome.REFUSED));
        }
        assertThat(count(Outcome.STORY_WITHOUT_ALARM)).isGreaterThanOrEqualTo(SEEDS / 8);
        assertThat(count(Outcome.STORY_WITH_DELETIONS)).isGreaterThanOrEqualTo(SEEDS / 8);
    }

    /// Stories of rare faults: a new leader with a clock that is ahead, a timeline without its head
    /// and its first base, and timelines that were written under a wrong clock and moved.
    @ParameterizedTest
    @ValueSource(longs = {2392, 6846, 10034, 10939, 11643})
    void aRareStoryIsRestoredOrRefusedAtEveryMoment(long seed) {
        run(seed, Integer.MAX_VALUE);

        assertThat(failures).isEmpty();
    }

    private void run(long seed, int moments) {
        List<String> events = List.of();
        try (var story = new ArchiveStory(seed, scratch)) {
            events = story.events;
            story.run();
            var oracle =
                    new RestoreOracle(story, outcome -> counts.merge(outcome, 1, Integer::sum));
            oracle.checkEnd();
            oracle.checkMoments(moments);
        } catch (IOException | RuntimeException | Error failure) {
            failures.put(seed, failure + " after " + events);
            System.out.println("seed " + seed + ": " + failures.get(seed));
        }
    }

    private int count(Outcome outcome) {
        return counts.getOrDefault(outcome, 0);
    }
}
