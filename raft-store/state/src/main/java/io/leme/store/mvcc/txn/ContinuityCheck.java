package io.leme.store.mvcc.txn;

import io.leme.store.base.Bytes;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.revision.StoredVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Checks that the events of another cluster continue the history of this one: no revision is
/// missing, and each event has the version and the create revision that it would get here.
final class ContinuityCheck {
    private static final Life ABSENT = new Life(0, 0);

    private final KeyReader keys;
    private final Map<Bytes, Life> changed = new HashMap<>();

    private record Life(long createRevision, long version) {}

    ContinuityCheck(KeyReader keys) {
        this.keys = keys;
    }

    /// Whether `events` begin at this revision and sub revision, and fit.
    boolean passes(List<KeyVersion> events, long firstRevision, long firstSub) {
        long revision = firstRevision;
        long sub = firstSub;
        for (KeyVersion event : events) {
            if (event.sub() == 0 && !changed.isEmpty()) {
                revision++;
                sub = 0;
            }
            if (event.revision() != revision || event.sub() != sub++ || !fits(event)) {
                return false;
            }
        }
        return true;
    }

    private boolean fits(KeyVersion event) {
        VersionedKeyValue kv = event.kv();
        Life before = changed.computeIfAbsent(kv.key(), this::stored);
        boolean existed = !before.equals(ABSENT);
        if (event.deletion()) {
            changed.put(kv.key(), ABSENT);
            return existed;
        }
        var after =
                new Life(existed ? before.createRevision : kv.modRevision(), before.version + 1);
        changed.put(kv.key(), after);
        return after.equals(new Life(kv.createRevision(), kv.version()));
    }

    private Life stored(Bytes key) {
        StoredVersion latest = keys.latest(key);
        return latest == null ? ABSENT : new Life(latest.create(), latest.version());
    }
}
