package io.leme.store.lives;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.MemoryDirectory;
import io.leme.testbed.cluster.ServerPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs `leme.lives` lives, with the seeds from `leme.seed` on.
class ShortLivesTest {
    private static final Logger LOG = LoggerFactory.getLogger(ShortLivesTest.class);

    private static final long FIRST_SEED = Long.getLong("leme.seed", 0);
    private static final int LIVES = Integer.getInteger("leme.lives", 6);

    /// A life mostly waits for timeouts.
    private static final int AT_ONCE = 6;

    private static final int MAX_FAILURES = 10;

    private final AtomicLong seeds = new AtomicLong(FIRST_SEED);
    private final Map<Long, String> failures = new ConcurrentSkipListMap<>();

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void nothingAcknowledgedIsLostAndEveryMemberCatchesUp() throws IOException {
        try (var directory = MemoryDirectory.create();
                var threads = Executors.newFixedThreadPool(AT_ONCE)) {
            for (int i = 0; i < AT_ONCE; i++) {
                List<Integer> ports = ServerPorts.next(Life.MAX_MEMBERS);
                threads.execute(() -> runLives(directory.data(), ports));
            }
        }
        assertThat(failures).as("failures by seed").isEmpty();
    }

    private void runLives(Path directory, List<Integer> ports) {
        for (long seed = seeds.getAndIncrement();
                seed < FIRST_SEED + LIVES && failures.size() < MAX_FAILURES;
                seed = seeds.getAndIncrement()) {
            try (var life = new Life(seed, directory.resolve("life" + seed), ports)) {
                life.run();
            } catch (Exception | Error failure) {
                LOG.error("the life with seed {} has failed", seed, failure);
                failures.put(seed, failure.toString());
            }
        }
    }
}
