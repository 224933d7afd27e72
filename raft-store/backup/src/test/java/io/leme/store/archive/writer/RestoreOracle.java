package io.leme.store.archive.writer;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.archive.format.Timeline;
import io.leme.store.archive.restore.RestorePoint;
import io.leme.store.archive.writer.ArchiveStory.Trouble;
import io.leme.store.archive.writer.ModelledCluster.Contents;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/// Restores moments of an [ArchiveStory], and compares them with the model. A wrong state always
/// fails. A refusal needs both a trouble that explains it and an alarm.
record RestoreOracle(ArchiveStory story, Consumer<Outcome> count) {

    /// Two rounds, within which the leader writes a head.
    private static final long HEAD_MILLIS = 20_000;

    enum Outcome {
        EXACT,
        REFUSED,
        AMBIGUOUS,
        STORY_WITHOUT_ALARM,
        STORY_WITH_DELETIONS
    }

    private record Change(ModelledCluster cluster, long millis) {}

    /// Whatever has happened, it is over.
    void checkEnd() throws IOException {
        ModelledCluster main = story.main;
        Set<Contents> last = Set.of(main.history.lastEntry().getValue());
        assertThat(main.processes.getLast().isRestorable()).as("the check passes").isTrue();
        assertThat(
                        refusalOf(new RestorePoint.AtTime(story.now.get()), main, last)
                                .filter(_ -> !isNearWrongClock(main, story.now.get())))
                .isEmpty();
        Optional<String> refusal = attempt(new RestorePoint.End(), Optional.empty(), last);
        if (refusal.isPresent()) {
            assertThat(story.hasOnly(Trouble.RESTORE, Trouble.CLOCK, Trouble.NEW_LEADER))
                    .as(refusal.get())
                    .isFalse();
            assertThat(attempt(new RestorePoint.End(), main.timeline(), last)).isEmpty();
        }
        long gaps = main.count(ArchiveProgress::gaps);
        long jumps = main.count(ArchiveProgress::clockJumps);
        assertThat(gaps == 0 || !isHarmless()).as("a gap has a cause").isTrue();
        assertThat(jumps == 0 || story.troubles.contains(Trouble.CLOCK))
                .as("a jump has a cause")
                .isTrue();
        if (gaps + jumps == 0) {
            count.accept(Outcome.STORY_WITHOUT_ALARM);
        }
        if (story.share.deletedBases > 0) {
            count.accept(Outcome.STORY_WITH_DELETIONS);
        }
    }

    /// @param most how many changes are restored, by their time and by their revision
    void checkMoments(int most) throws IOException {
        long since = story.now.get() - ModelledCluster.POLICY.retention().toMillis();
        List<Change> changes = new ArrayList<>();
        for (ModelledCluster cluster : story.clusters) {
            cluster.history
                    .tailMap(Math.max(since, cluster.archivedFrom), false)
                    .keySet()
                    .forEach(millis -> changes.add(new Change(cluster, millis)));
        }
        Collections.shuffle(changes, story.random);
        for (Change change : changes.subList(0, Math.min(most, changes.size()))) {
            checkTime(change.cluster(), change.millis());
            checkRevision(change.cluster(), change.millis());
        }
    }

    private void checkTime(ModelledCluster cluster, long changed) throws IOException {
        long next = Objects.requireNonNullElse(cluster.history.higherKey(changed), changed + 400);
        long millis = story.random.nextLong(changed, next);
        // A time means a moment at which the clock showed it, or should have.
        Set<Contents> right = new HashSet<>();
        for (long error : cluster.clockErrors.values()) {
            var held = cluster.history.floorEntry(millis - error);
            if (held != null
                    && millis - error <= story.now.get()
                    && (error == 0
                            || cluster.clockErrors.floorEntry(millis - error).getValue()
                                    == error)) {
                right.add(held.getValue());
            }
        }
        boolean byClock =
                cluster.count(ArchiveProgress::clockJumps) > 0
                        && (!story.hasNoOutage() || isNearWrongClock(cluster, millis));
        judge(
                refusalOf(new RestorePoint.AtTime(millis), cluster, right),
                cluster,
                millis,
                byClock || (!cluster.alive && story.troubles.contains(Trouble.CLOCK)));
    }

    private void checkRevision(ModelledCluster cluster, long changed) throws IOException {
        Contents contents = cluster.history.get(changed);
        if (cluster.history.lowerEntry(changed).getValue().revision() == contents.revision()) {
            return;
        }
        // After a gap, the archive's first state with the revision stands for it.
        Set<Contents> right = new HashSet<>(Set.of(contents));
        if (!isHarmless()) {
            cluster.afterGaps.stream()
                    .filter(each -> each.revision() == contents.revision())
                    .forEach(right::add);
        }
        judge(
                refusalOf(new RestorePoint.AtRevision(contents.revision()), cluster, right),
                cluster,
                changed,
                false);
    }

    private void judge(
            Optional<String> refusal, ModelledCluster cluster, long millis, boolean byClock) {
        if (refusal.isEmpty()) {
            count.accept(Outcome.EXACT);
            return;
        }
        count.accept(Outcome.REFUSED);
        // A leader that dies before a move leaves no head that vouches for its last seconds.
        boolean isBeforeMove = !story.moves.subSet(millis, millis + HEAD_MILLIS).isEmpty();
        boolean mayLose = !isHarmless() && (isBeforeMove || !story.hasOnly(Trouble.MOVED));
        // The alarm for a cluster that has died is its silence.
        boolean byDeath = !cluster.alive && (mayLose || millis > cluster.archivedTo - HEAD_MILLIS);
        assertThat(byClock || byDeath || (mayLose && cluster.count(ArchiveProgress::gaps) > 0))
                .as("a cause and an alarm for the moment %d: %s", millis, refusal.get())
                .isTrue();
    }

    private boolean isHarmless() {
        return story.hasOnly(
                        Trouble.THROTTLING,
                        Trouble.NEW_LEADER,
                        Trouble.DOWNTIME,
                        Trouble.CLOCK,
                        Trouble.EARLIER_RELEASE)
                || story.hasOnly(
                        Trouble.RESTORE,
                        Trouble.SECOND_CLUSTER,
                        Trouble.NEW_LEADER,
                        Trouble.DOWNTIME,
                        Trouble.CLOCK,
                        Trouble.EARLIER_RELEASE);
    }

    /// Whether the clock was wrong at about that time, or has wrongly shown it.
    private static boolean isNearWrongClock(ModelledCluster cluster, long millis) {
        return cluster.clockErrors.entrySet().stream()
                .filter(wrong -> wrong.getValue() != 0)
                .anyMatch(wrong ->
                        LongStream.of(millis, millis - wrong.getValue())
                                .anyMatch(time ->
                                        time > wrong.getKey() - HEAD_MILLIS
                                                && time
                                                        < cluster.clockErrors.higherKey(
                                                                        wrong.getKey())
                                                                + HEAD_MILLIS));
    }

    /// Asks as an operator would, who names the timelines of the cluster only when the restore
    /// lists several, or when another cluster's may be all that is left.
    private Optional<String> refusalOf(
            RestorePoint point, ModelledCluster cluster, Set<Contents> right) throws IOException {
        boolean isWhole =
                isHarmless() && (cluster.alive || !story.troubles.contains(Trouble.CLOCK));
        if (story.clusters.size() == 1 || isWhole) {
            Optional<String> refusal = attempt(point, Optional.empty(), right);
            if (refusal.filter(text -> text.startsWith("several timelines")).isEmpty()) {
                return refusal;
            }
            count.accept(Outcome.AMBIGUOUS);
        }
        List<String> refusals = new ArrayList<>();
        for (Timeline timeline : cluster.timelines) {
            attempt(point, Optional.of(timeline), right).ifPresent(refusals::add);
        }
        return Optional.of(refusals.toString())
                .filter(_ -> refusals.size() == cluster.timelines.size());
    }

    private Optional<String> attempt(
            RestorePoint point, Optional<Timeline> timeline, Set<Contents> right)
            throws IOException {
        Path root = story.directory();
        try {
            assertThat(story.restore(point, timeline, root))
                    .as(
                            "%s in %s, with the clock errors %s",
                            point, timeline, story.main.clockErrors)
                    .isIn(right);
            return Optional.empty();
        } catch (IOException refusal) {
            return Optional.of(refusal.getMessage());
        }
    }
}
