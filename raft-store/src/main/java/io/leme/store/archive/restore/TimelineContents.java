package io.leme.store.archive.restore;

import io.leme.store.archive.format.BadPieceException;
import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.Catalog;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.HeadName;
import io.leme.store.archive.format.Pieces;
import io.leme.store.archive.format.Timeline;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a timeline holds, by its head and the names of its bases.
///
/// @param head the one of the highest term; empty if it is missing or can't be read
/// @param headProblem why there is no head
/// @param bases those that the head names, which may be missing, and later ones; oldest first
record TimelineContents(
        Timeline timeline,
        Optional<Head> head,
        Optional<String> headProblem,
        List<BaseName> bases) {

    static TimelineContents read(Catalog catalog, Pieces pieces, Timeline timeline)
            throws IOException {
        List<HeadName> heads = catalog.heads(timeline);
        String problem = timeline + "/heads/ has no head";
        if (!heads.isEmpty()) {
            try {
                return of(pieces.readHead(heads.getLast()), catalog.bases(timeline));
            } catch (BadPieceException bad) {
                problem = String.valueOf(bad.getMessage());
            }
        }
        return new TimelineContents(
                timeline, Optional.empty(), Optional.of(problem), catalog.bases(timeline));
    }

    /// Leaves out the bases that are being deleted.
    private static TimelineContents of(Head head, List<BaseName> listed) {
        long first = head.bases().isEmpty() ? Long.MIN_VALUE : head.bases().getFirst().index();
        List<BaseName> bases =
                Stream.concat(head.bases().stream(), listed.stream())
                        .filter(base -> base.index() >= first)
                        .distinct()
                        .sorted(
                                Comparator.comparingLong(BaseName::index)
                                        .thenComparingLong(BaseName::timeMillis))
                        .toList();
        return new TimelineContents(
                head.name().timeline(), Optional.of(head), Optional.empty(), bases);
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
        return Math.max(bases.getLast().timeMillis(), head.map(Head::completeMillis).orElse(0L));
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
        return "timeline %s: from %s to %s%s"
                .formatted(
                        timeline,
                        log.moment(first.revision(), first.timeMillis()),
                        headProblem
                                .map(why -> "an unknown time, as " + why)
                                .orElse(log.time(endMillis())),
                        gaps().stream()
                                .map(gap -> "; " + log.gap(gap))
                                .collect(Collectors.joining()));
    }
}
