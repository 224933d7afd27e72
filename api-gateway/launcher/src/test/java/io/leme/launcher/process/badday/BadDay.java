package io.leme.launcher.process.badday;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.clock.WaitLimit;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Tells stories to a cluster, all at once and round by round.
final class BadDay {
    /// A round goes on until no object has changed for this long.
    private static final Duration QUIET = Duration.ofSeconds(4);

    /// Ends a round in which the controllers never come to rest, in the cluster's time.
    private static final Duration BUSY_BOUND = Duration.ofMinutes(5);

    /// How long a story gets to reach the expected objects, in real time.
    private static final Duration PATIENCE =
            Duration.ofSeconds(Long.getLong("leme.days.patience", 90));

    private static final int BATCH = 16;
    private static final int CONCURRENT_REQUESTS = 64;

    private final StoryCluster cluster;
    private final List<RandomStory> stories;
    private final Map<Integer, Diary> expected;

    /// Of no story. It stays ready, because nothing is evicted while all nodes have failed.
    private final PlayedKubelet bystander;

    /// @param expected by seed. A round waits for these objects, so a slow machine fails no test.
    BadDay(StoryCluster cluster, Collection<Integer> seeds, Map<Integer, Diary> expected) {
        ApiClient api = cluster.client();
        this.cluster = cluster;
        this.stories = seeds.stream().map(seed -> new RandomStory(seed, api, cluster)).toList();
        this.expected = expected;
        this.bystander = new PlayedKubelet("bystander", new StoryObjects("other", api), cluster);
    }

    List<Diary> tell() throws IOException, InterruptedException {
        try (var watches = new StoryWatches(cluster.api(), stories)) {
            PlayedCsiDriver.install(cluster.client());
            bystander.register();
            forEach(stories, RandomStory::setUp);
            StoryWatches.BUILT_IN.forEach(watches::follow);
            stories.stream()
                    .filter(RandomStory::hasCustomKind)
                    .forEach(story -> watches.follow(story.objects.customKind()));
            cluster.endBackoffs();
            finish(RoundKind.SHORT);
            for (RoundKind round : RoundKind.DAY) {
                forEach(stories, story -> story.takeStep(round));
                if (round == RoundKind.RECOVERY) {
                    playFor(RoundKind.SHORT);
                    cluster.endBackoffs();
                }
                finish(round);
                watches.assertWorking();
            }
        }
        return stories.stream().map(RandomStory::diary).toList();
    }

    private void finish(RoundKind round) throws InterruptedException {
        playFor(round);
        var patience = new WaitLimit(PATIENCE);
        while (stories.stream().anyMatch(this::lags) && !patience.isOver()) {
            // The gateway's own controllers work in real time, whatever the cluster's clock.
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            playFor(RoundKind.SHORT);
        }
        stories.forEach(RandomStory::endRound);
    }

    private boolean lags(RandomStory story) {
        Diary diary = expected.get(story.seed);
        return diary != null && story.lagsBehind(diary);
    }

    private void playFor(RoundKind round) throws InterruptedException {
        Instant end = cluster.instant().plusSeconds(round.seconds);
        Instant bound = end.plus(BUSY_BOUND);
        boolean over = false;
        while (!over) {
            cluster.tick();
            Instant now = cluster.instant();
            renewLeases();
            List<RandomStory> busy =
                    stories.stream().filter(each -> each.objects.takeChange()).toList();
            forEach(busy, RandomStory::play);
            if (!busy.isEmpty()) {
                assertThat(now)
                        .as("story %d comes to no rest", busy.getFirst().seed)
                        .isBefore(bound);
                end = Collections.max(List.of(end, cluster.instant().plus(QUIET)));
            }
            over = !now.isBefore(end);
        }
    }

    /// Renews leases in between, because a pass over all stories may outlast a node's grace period.
    private void forEach(List<RandomStory> some, Consumer<RandomStory> action) {
        some.stream()
                .gather(Gatherers.windowFixed(BATCH))
                .forEach(batch -> {
                    concurrently(batch, action);
                    renewLeases();
                });
    }

    private void renewLeases() {
        Stream<PlayedKubelet> kubelets = stories.stream().flatMap(each -> each.kubelets.stream());
        concurrently(
                Stream.concat(kubelets, Stream.of(bystander))
                        .filter(PlayedKubelet::isRenewalDue)
                        .toList(),
                PlayedKubelet::renewLease);
    }

    /// Several at a time, because most of the time goes into waiting for responses.
    private static <T> void concurrently(List<T> all, Consumer<T> action) {
        all.stream()
                .gather(
                        Gatherers.mapConcurrent(
                                CONCURRENT_REQUESTS,
                                each -> {
                                    action.accept(each);
                                    return each;
                                }))
                .forEach(_ -> {});
    }
}
