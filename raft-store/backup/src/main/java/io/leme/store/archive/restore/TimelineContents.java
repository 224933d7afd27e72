package io.leme.store.archive.restore;

import io.leme.store.archive.format.BadPieceException;
import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.Catalog;
import io.leme.store.archive.format.ClockRun;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.HeadAnnex;
import io.leme.store.archive.format.HeadName;
import io.leme.store.archive.format.Pieces;
import io.leme.store.archive.format.Timeline;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a timeline holds, by its head and the names of its bases.
///
/// @param head the one of the highest term; empty if it is missing or can't be read
/// @param headProblem why there is no head
/// @param needsKey whether the head was written with other keys than those given
/// @param fingerprint of the head
/// @param bases those that the head names, which may be missing, and later ones; oldest first
record TimelineContents(
        Timeline timeline,
        Optional<Head> head,
        Optional<String> headProblem,
        boolean needsKey,
        long fingerprint,
        List<BaseName> bases) {

    static TimelineContents read(Catalog catalog, Pieces pieces, Timeline timeline)
            throws IOException {
        List<HeadName> heads = catalog.heads(timeline);
        String problem = timeline + "/heads/ has no head";
        boolean needsKey = false;
        long fingerprint = Pieces.NO_HEAD;
        if (!heads.isEmpty()) {
            try {
                fingerprint = pieces.fingerprint(heads.getLast());
                return of(pieces.readHead(heads.getLast()), fingerprint, catalog.bases(timeline));
            } catch (BadPieceException bad) {
                problem = String.valueOf(bad.getMessage());
                needsKey = bad.needsKey();
            }
        }
        return new TimelineContents(
                timeline,
                Optional.empty(),
                Optional.of(problem),
                needsKey,
                fingerprint,
                catalog.bases(timeline));
    }

    /// Leaves out the bases that are being deleted.
    private static TimelineContents of(Head head, long fingerprint, List<BaseName> listed) {
        long first = head.bases().isEmpty() ? Long.MIN_VALUE : head.bases().getFirst().index();
        List<BaseName> bases =
                Stream.concat(head.bases().stream(), listed.stream())
                        .filter(base -> base.index() >= first)
                        .distinct()
                        .sorted(BaseName.ORDER)
                        .toList();
        return new TimelineContents(
                head.name().timeline(),
                Optional.of(head),
                Optional.empty(),
                false,
                fingerprint,
                bases);
    }

    List<Head.Gap> gaps() {
        return head.map(Head::gaps).orElse(List.of());
    }

    /// The gap that begins right after entry `index`.
    Optional<Head.Gap> gapAfter(long index) {
        return gaps().stream()
                .filter(gap -> gap.first() <= index + 1 && index < gap.last())
                .findFirst();
    }

    /// The last entry that the timeline must hold. It must have a base.
    long endIndex() {
        return Math.max(
                bases.getLast().index(), head.map(known -> known.end().index()).orElse(-1L));
    }

    /// The time up to which the timeline is known to reach. It must have a base.
    long endMillis() {
        return head.isPresent() ? clockRuns().getLast().toMillis() : bases.getLast().timeMillis();
    }

    /// Those that the head knows, or else the moment of the first base. It must have one.
    List<ClockRun> clockRuns() {
        BaseName first = bases.getFirst();
        return head.map(Head::clockRuns)
                .orElse(List.of(ClockRun.at(first.index(), first.timeMillis())));
    }

    /// Whether no base has left the retention yet, as far as the head tells.
    boolean hasBeginning() {
        return bases.getFirst().index() <= clockRuns().getFirst().firstIndex();
    }

    /// As in [HeadAnnex].
    Map<Timeline, Long> others() {
        return head.map(known -> known.annex().others()).orElse(Map.of());
    }

    /// Whether this timeline had ended before all moments that `later` holds. Clocks decide that
    /// only where the heads don't tell.
    boolean precedes(TimelineContents later) {
        if (later.sawEndOf(this) != sawEndOf(later)) {
            return later.sawEndOf(this);
        }
        if ((saw(later) || later.saw(this)) && later.hasBeginning()) {
            return false;
        }
        return endMillis() < Math.min(later.bases.getFirst().timeMillis(), later.endMillis());
    }

    /// Whether the end of the archive is in `later` rather than here. Times don't tell, because a
    /// timeline may have been written under a wrong clock from its beginning to its end. They count
    /// only where a head can't tell either: one of an earlier release, or of other keys.
    boolean isFollowedBy(TimelineContents later) {
        if (later.needsKey
                || later.head.filter(it -> it.annex().equals(HeadAnnex.NONE)).isPresent()) {
            return precedes(later);
        }
        if (replaced(later) || later.replaced(this)) {
            // Both are of one log.
            return endIndex() < later.endIndex();
        }
        return later.sawEndOf(this) && !sawEndOf(later);
    }

    private boolean replaced(TimelineContents other) {
        return Objects.equals(others().get(other.timeline), HeadAnnex.VANISHED);
    }

    boolean sawEndOf(TimelineContents other) {
        return saw(other) && Objects.equals(others().get(other.timeline), other.fingerprint);
    }

    private boolean saw(TimelineContents other) {
        return others().getOrDefault(other.timeline, HeadAnnex.VANISHED) != HeadAnnex.VANISHED;
    }

    /// The last time for which the state after entry `index` is known to be right, although no
    /// entry follows it in the archive; 0 if there is none.
    long unchangedUntil(long index) {
        long beforeGap = gapAfter(index).map(Head.Gap::fromMillis).orElse(0L);
        return head.filter(known -> index >= known.end().index())
                .map(Head::completeMillis)
                .orElse(beforeGap);
    }

    String describe(RestoreLog log) {
        BaseName first = bases.getFirst();
        return "timeline %s: from %s to %s%s%s"
                .formatted(
                        timeline,
                        log.moment(first.revision(), first.timeMillis()),
                        headProblem
                                .map(why -> "an unknown time, as " + why)
                                .orElse(log.time(endMillis())),
                        head.map(known -> ", of cluster %x".formatted(known.clusterId()))
                                .orElse(""),
                        Stream.concat(
                                        gaps().stream().map(log::gap),
                                        log.jumps(clockRuns()).stream())
                                .map(text -> "; " + text)
                                .collect(Collectors.joining()));
    }
}
