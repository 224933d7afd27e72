package io.leme.store.archive.restore;

import io.leme.store.archive.format.BadPieceException;
import io.leme.store.archive.format.ClockRun;
import io.leme.store.archive.format.MissingEntries;
import io.leme.store.archive.format.SegmentName;
import io.leme.store.base.MalformedBytesException;
import io.leme.store.consensus.CommittedEntry;
import io.leme.store.mvcc.revision.StatePosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Applies the segments of a timeline to a state until it is that of a moment.
final class Replay {
    /// Segments overlap only around a change of the leader. So one that covers a hole is near it.
    private static final int MAX_SEGMENTS_AFTER_HOLE = 256;

    private final TimelineContents timeline;
    private final ReplayedState state;
    private final RestorePoint point;
    private final Optional<TimeWindow> window;
    private final RestoreLog log;
    private final StatePosition base;

    /// Those since the last entry that was applied.
    private final List<SegmentName> unusable = new ArrayList<>();

    private Optional<String> damage = Optional.empty();

    /// The time of the first entry after the moment.
    private OptionalLong laterMillis = OptionalLong.empty();

    /// @param window for a time
    Replay(
            TimelineContents timeline,
            ReplayedState state,
            RestorePoint point,
            Optional<TimeWindow> window,
            RestoreLog log) {
        this.window = window;
        this.timeline = timeline;
        this.state = state;
        this.point = point;
        this.log = log;
        this.base = state.position();
    }

    /// Returns why the moment can't be reached, if so.
    Optional<IOException> run(ArchiveReader archive) throws IOException {
        if (!hasArrived()) {
            archive.segmentsAfter(timeline.timeline(), base.appliedIndex(), log, this::take);
        }
        StatePosition reached = state.position();
        if (point instanceof RestorePoint.AtTime
                && !reached.hasTime()
                && reached.revision() > base.revision()) {
            return refusal(
                    "revisions %d to %d have no time; use --at-revision"
                            .formatted(base.revision() + 1, reached.revision()));
        }
        if (point instanceof RestorePoint.AtRevision(long revision)
                && reached.revision() > revision) {
            return refusal(
                    "a forced promotion has skipped it, and gone on at revision "
                            + reached.revision());
        }
        if (hasMetWrongClock()) {
            return refusal(
                    "the entry after revision %d is of %s, from a wrong clock; use --at-revision"
                            .formatted(reached.revision(), log.time(laterMillis.orElseThrow())));
        }
        if (!isAtMoment()) {
            return refusal(
                    "%s. The last state before that is %s"
                            .formatted(
                                    obstacle().orElse("the archive ends earlier"),
                                    log.moment(reached.revision(), state.revisionMillis())));
        }
        if (point instanceof RestorePoint.AtTime(long millis) && state.isFollower()) {
            return new ArrivalGap(state, millis)
                    .find(archive, timeline.timeline(), log)
                    .flatMap(this::refusal);
        }
        return Optional.empty();
    }

    private boolean take(ArchiveReader.PendingSegment segment) throws IOException {
        SegmentName name = segment.name();
        long applied = state.applied().index();
        if (name.last() <= applied) {
            return true;
        }
        if (name.first() <= applied + 1) {
            try {
                apply(name, state.next(name, segment.await()));
                return !hasArrived();
            } catch (BadPieceException bad) {
                damage.ifPresent(log::warn);
                damage = Optional.ofNullable(bad.getMessage());
            }
        }
        unusable.add(name);
        return unusable.size() < MAX_SEGMENTS_AFTER_HOLE;
    }

    private void apply(SegmentName name, List<CommittedEntry> entries) throws BadPieceException {
        try {
            for (int i = 0; i < entries.size() && !hasArrived(); i++) {
                apply(entries.get(i));
            }
        } catch (MalformedBytesException unknown) {
            throw new BadPieceException(
                    name.toString(), "cannot be applied: " + unknown.getMessage());
        }
        damage.ifPresent(log::warn);
        damage = Optional.empty();
        unusable.clear();
        log.progress(state.position());
    }

    private void apply(CommittedEntry entry) {
        switch (point) {
            case RestorePoint.End _ -> state.apply(entry);
            case RestorePoint.AtRevision(long revision) -> state.applyUpTo(entry, revision);
            case RestorePoint.AtTime(long millis) -> {
                long time = ReplayedState.timeOf(entry);
                if (time > millis
                        && entry.position().index() > window.orElseThrow().run().firstIndex()) {
                    laterMillis = OptionalLong.of(time);
                } else {
                    state.apply(entry);
                }
            }
        }
    }

    private boolean hasArrived() {
        return laterMillis.isPresent()
                || window.filter(known ->
                                known.complete()
                                        && state.applied().index() >= known.run().lastIndex())
                        .isPresent()
                || (point instanceof RestorePoint.AtRevision(long revision)
                        && state.position().revision() >= revision);
    }

    /// A jump that the head does not record, as one of an earlier release. Entries after it may
    /// precede the moment.
    private boolean hasMetWrongClock() {
        return window.filter(known ->
                        known.complete()
                                && laterMillis.orElse(0)
                                        > known.run().toMillis() + ClockRun.TOLERANCE_MILLIS)
                .isPresent();
    }

    private boolean isAtMoment() {
        return switch (point) {
            case RestorePoint.End _ -> obstacle().isEmpty();
            case RestorePoint.AtRevision _ -> hasArrived();
            case RestorePoint.AtTime(long millis) ->
                    window.orElseThrow().complete() && (hasArrived() || precedesNextGap(millis));
        };
    }

    private boolean precedesNextGap(long millis) {
        long runStart = window.orElseThrow().run().firstIndex();
        return timeline.gapAfter(state.applied().index())
                .filter(gap -> gap.first() > runStart && millis <= gap.fromMillis())
                .isPresent();
    }

    /// Why no further entry could be applied; empty at the end of the timeline.
    private Optional<String> obstacle() {
        long applied = state.applied().index();
        long lastMissing =
                unusable.stream()
                        .mapToLong(name -> name.first() - 1)
                        .min()
                        .orElse(timeline.endIndex());
        return damage.or(() -> timeline.gapAfter(applied).map(gap -> "there is " + log.gap(gap)))
                .or(() ->
                        lastMissing > applied
                                ? Optional.of(
                                        MissingEntries.text(
                                                timeline.timeline(), applied + 1, lastMissing))
                                : Optional.empty());
    }

    private Optional<IOException> refusal(String reason) {
        return Optional.of(
                TimelineChoice.refusal(
                        "cannot reach " + log.point(point) + ": " + reason,
                        List.of(timeline),
                        log));
    }
}
