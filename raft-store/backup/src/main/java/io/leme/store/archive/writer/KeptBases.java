package io.leme.store.archive.writer;

import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.Head;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/// The bases that a timeline must have, their ages, and the gaps between them. Used by one thread.
final class KeptBases {
    /// With the uptime at which each was written, which is negative before this process began.
    private final TreeMap<BaseName, Long> bases = new TreeMap<>(BaseName.ORDER);

    private final List<Head.Gap> gaps = new ArrayList<>();
    private final LongSupplier uptimeMillis;

    KeptBases(LongSupplier uptimeMillis) {
        this.uptimeMillis = uptimeMillis;
    }

    /// Oldest first.
    List<BaseName> bases() {
        return List.copyOf(bases.keySet());
    }

    List<Long> agesMillis() {
        long now = uptimeMillis.getAsLong();
        return bases.values().stream().map(written -> now - written).toList();
    }

    List<Head.Gap> gaps() {
        return List.copyOf(gaps);
    }

    void addAll(Head head) {
        for (int i = 0; i < head.bases().size(); i++) {
            bases.put(head.bases().get(i), uptimeMillis.getAsLong() - head.ageMillis(i));
        }
        gaps.addAll(head.gaps());
    }

    /// One that was not known counts as new, whatever its name says.
    void add(BaseName base) {
        bases.putIfAbsent(base, uptimeMillis.getAsLong());
    }

    void add(Head.Gap gap) {
        gaps.add(gap);
    }

    void dropBefore(BaseName oldest) {
        bases.headMap(oldest).clear();
        gaps.removeIf(gap -> gap.last() <= oldest.index());
    }
}
