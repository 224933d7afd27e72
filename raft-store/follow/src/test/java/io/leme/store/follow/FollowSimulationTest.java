package io.leme.store.follow;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.leme.common.file.DurableFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// Runs a [FollowStory] for each of `-Dleme.follow.seeds` seeds, from `-Dleme.seed` on. A single
/// seed prints its story, and with `-Dleme.follow.trace=true` each call and log entry.
final class FollowSimulationTest {
    private static final long FIRST_SEED = Long.getLong("leme.seed", 0);
    private static final int SEEDS = Integer.getInteger("leme.follow.seeds", 40);

    /// So many come to each situation, also the rarest.
    private static final int MANY_SEEDS = 1000;

    private static final int STORIES_PER_RULE = 5;

    @TempDir private Path scratch;

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void noBadDayCostsTheLastCopyOrHidesAFenceOrASecondWriter() {
        Map<String, Integer> counts = new TreeMap<>();
        Map<String, List<Long>> failures = new LinkedHashMap<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            Plot plot = play(seed);
            plot.seen.forEach(each -> counts.merge(each.name(), 1, Integer::sum));
            if (SEEDS == 1
                    || (plot.broken != null
                            && failures.getOrDefault(plot.broken, List.of()).size()
                                    < STORIES_PER_RULE)) {
                System.out.println("seed " + seed + "\n" + String.join("\n", plot.lines));
            }
            if (plot.broken != null) {
                failures.computeIfAbsent(plot.broken, _ -> new ArrayList<>()).add(seed);
            }
        }
        System.out.println(SEEDS + " seeds: " + counts);
        assertThat(failures).as("broken rules with their seeds").isEmpty();
        if (SEEDS >= MANY_SEEDS) {
            Stream.<Enum<?>[]>of(
                            Situation.values(),
                            Plot.Step.values(),
                            Mishaps.Kind.values(),
                            FakeNetwork.Route.values())
                    .flatMap(Arrays::stream)
                    .forEach(each -> assertThat(counts).containsKey(each.name()));
        } else if (SEEDS > 1) {
            assertThat(Situation.values())
                    .filteredOn(each -> counts.containsKey(each.name()))
                    .hasSizeGreaterThan(Situation.values().length / 2);
        }
    }

    @Test
    void aSeedTellsTheSameStoryEachTime() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + 3 + SEEDS / 100; seed++) {
            Plot first = play(seed);
            Plot second = play(seed);
            assertThat(second.lines).isEqualTo(first.lines);
            assertThat(second.random.nextLong())
                    .as("the next number of seed %d", seed)
                    .isEqualTo(first.random.nextLong());
        }
    }

    private Plot play(long seed) {
        var plot = new Plot(seed);
        Path root = scratch.resolve("story");
        var logger = (Logger) LoggerFactory.getLogger(Follower.class.getPackageName());
        var log = new StoryAppender(plot);
        log.start();
        logger.addAppender(log);
        logger.setAdditive(false);
        logger.setLevel(Plot.TRACED ? Level.DEBUG : Level.INFO);
        try (var story = new FollowStory(plot, root)) {
            story.run();
        } catch (Plot.Ended _) {
            return plot;
        } catch (RuntimeException | AssertionError failure) {
            throw new AssertionError(
                    "seed " + seed + "\n" + String.join("\n", plot.lines), failure);
        } finally {
            logger.detachAppender(log);
            logger.setAdditive(true);
            logger.setLevel(null);
            DurableFiles.deleteTree(root);
        }
        return plot;
    }

    /// Puts the standbys' logs into the story.
    private static final class StoryAppender extends AppenderBase<ILoggingEvent> {
        private final Plot plot;

        StoryAppender(Plot plot) {
            this.plot = plot;
        }

        @Override
        protected void append(ILoggingEvent event) {
            SeededScheduler.Host host = plot.scheduler.current();
            if (host != null && !host.isDead()) {
                String message = event.getFormattedMessage();
                plot.tell(host.name + " " + event.getLevel() + " " + message);
                if (event.getLevel().equals(Level.ERROR) && event.getThrowableProxy() != null) {
                    plot.tell(ThrowableProxyUtil.asString(event.getThrowableProxy()));
                    plot.require(false, "a thread of the standby has failed");
                }
                plot.require(!message.contains("java.lang."), "an unexpected exception is logged");
            }
        }
    }
}
