package io.leme.store.auth;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import java.util.Comparator;
import java.util.List;

/// Checks whether several ranges together cover another one. Adjacent and overlapping ranges are
/// joined.
final class RangeCoverage {
    private RangeCoverage() {}

    static boolean covers(List<KeyInterval> ranges, KeyInterval requested) {
        if (requested.isSingle()) {
            return ranges.stream().anyMatch(range -> range.contains(requested.from()));
        }
        if (requested.isEmpty()) {
            return false;
        }
        List<KeyInterval> sorted =
                ranges.stream().sorted(Comparator.comparing(KeyInterval::from)).toList();
        Bytes coveredUntil = requested.from();
        for (KeyInterval range : sorted) {
            if (range.from().compareTo(coveredUntil) > 0) {
                return false;
            }
            if (range.upperBound().isEmpty()) {
                return true;
            }
            Bytes end = range.upperBound().get();
            if (end.compareTo(coveredUntil) > 0) {
                coveredUntil = end;
            }
            if (!requested.isOpenEnded() && coveredUntil.compareTo(requested.end()) >= 0) {
                return true;
            }
        }
        return false;
    }
}
