package io.leme.store.archive.writer;

import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.Head;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/// The bases that a timeline must have, and the gaps between them. Used by one thread.
final class KeptBases {
    private final TreeSet<BaseName> bases =
            new TreeSet<>(
                    Comparator.comparingLong(BaseName::index)
                            .thenComparingLong(BaseName::timeMillis));
    private final List<Head.Gap> gaps = new ArrayList<>();

    /// Oldest first.
    List<BaseName> bases() {
        return List.copyOf(bases);
    }

    List<Head.Gap> gaps() {
        return List.copyOf(gaps);
    }

    void add(BaseName base) {
        bases.add(base);
    }

    void add(Head.Gap gap) {
        gaps.add(gap);
    }

    /// Adds the bases that were written since, also by earlier leaders, and drops those that only
    /// moments before `sinceMillis` need. A base that is lost stays, so that it is noticed.
    ///
    /// @param present the bases in the bucket
    /// @param endIndex the last entry that is archived. A base after it replaces none yet.
    void update(List<BaseName> present, long sinceMillis, long endIndex) {
        BaseName first = bases.first();
        BaseName oldest = first;
        for (BaseName base : present) {
            if (base.index() >= first.index()) {
                bases.add(base);
                if (base.timeMillis() <= sinceMillis && base.index() <= endIndex) {
                    oldest = base;
                }
            }
        }
        bases.headSet(oldest).clear();
        gaps.removeIf(gap -> gap.last() <= bases.first().index());
    }
}
