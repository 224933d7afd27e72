package io.leme.store.conformance.differential;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Pairs each revision of etcd with the one at which a namespace made the same change. The
/// revisions in between are those of other namespaces, of objects, and of leases.
final class RevisionMap {
    /// No run reaches this revision on either side.
    static final long NEVER = 1L << 40;

    /// Rising. The first belongs to etcd's revision 1, which has no keys.
    private final List<Long> stored = new ArrayList<>();

    /// @param empty a revision at which the namespace has had no keys yet
    RevisionMap(long empty) {
        stored.add(empty);
    }

    /// The newest revision of etcd.
    long newest() {
        return stored.size();
    }

    /// Pairs etcd's next revision.
    void add(long revision) {
        if (revision <= stored.getLast()) {
            throw new AssertionError(
                    "etcd has a new revision, but " + revision + " is not after the last change");
        }
        stored.add(revision);
    }

    /// The revision that keys have in the namespace. Those below 1 are no revisions, and stay.
    long exact(long etcd) {
        if (etcd < 1) {
            return etcd;
        }
        return etcd > newest() ? NEVER + etcd : stored.get((int) etcd - 1);
    }

    /// For an inclusive lower bound. Every second one is the beginning of the preceding gap, so
    /// that both ends of gaps are tried.
    long from(long etcd) {
        boolean inGap = etcd == newest() + 1 || (etcd > 1 && etcd <= newest() && etcd % 2 == 0);
        return inGap ? exact(etcd - 1) + 1 : exact(etcd);
    }

    /// For an inclusive upper bound. Every second one is the end of the following gap.
    long upTo(long etcd) {
        return etcd > 0 && etcd < newest() && etcd % 2 == 0 ? exact(etcd + 1) - 1 : exact(etcd);
    }

    /// etcd's revision for that of a key; negative if the namespace changed nothing at it.
    long ofKey(long revision) {
        int index = Collections.binarySearch(stored, revision);
        return index >= 0 ? index + 1 : -revision;
    }

    /// etcd's revision for that of a header: the last change up to it, or 0 for none.
    long ofHeader(long revision) {
        int index = Collections.binarySearch(stored, revision);
        return index >= 0 ? index + 1 : -index - 1;
    }
}
