package io.leme.store.mvcc.hash;

import io.leme.store.base.Bytes;
import io.leme.store.mvcc.hash.OldVersionBatch.Version;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Consumer;

/// Reads the values of versions that are next to each other by revision, when the first is needed.
/// Keys that were written together often lie together too, and a step of a cursor costs a fraction
/// of a lookup.
final class OldVersionGroup {
    /// A group is small enough to stay in the processor's cache.
    private static final int MAX_BYTES = 256 << 10;

    /// A cursor costs as much as a few lookups to open.
    private static final int MIN_RUN = 8;

    /// A cursor takes at most so many steps from one version to the next.
    private static final int MAX_STEPS = 4;

    private final Reader rows;
    private final List<Version> versions;
    private final IdentityHashMap<Version, Bytes> ofRuns = new IdentityHashMap<>();
    private boolean runsRead;

    private OldVersionGroup(Reader rows, List<Version> versions) {
        this.rows = rows;
        this.versions = versions;
    }

    /// Visits the rows of `versions` in their order, and reads nothing unless a value is asked for.
    static void visit(Reader rows, List<Version> versions, Consumer<KeyBucketRow> visitor) {
        int end = 0;
        while (end < versions.size()) {
            int start = end;
            for (long bytes = 0; end < versions.size() && bytes < MAX_BYTES; end++) {
                bytes += versions.get(end).valueBytes();
            }
            var group = new OldVersionGroup(rows, versions.subList(start, end));
            group.versions.forEach(version -> visitor.accept(group.row(version)));
        }
    }

    private KeyBucketRow row(Version version) {
        return version.supersededAt() == Version.DELETION
                ? KeyBucketRow.deletion(version.mod(), version.sub(), version.key())
                : KeyBucketRow.put(
                        version.mod(), version.sub(), version.valueBytes(), () -> message(version));
    }

    private Bytes message(Version version) {
        if (!runsRead) {
            runsRead = true;
            readRuns();
        }
        Bytes known = ofRuns.get(version);
        return known == null ? lookUp(version) : known;
    }

    private void readRuns() {
        List<Version> live = new ArrayList<>(versions);
        live.removeIf(version -> version.supersededAt() != Version.CURRENT);
        live.sort(Comparator.comparingLong(Version::place));
        int start = 0;
        for (int end = 1; end <= live.size(); end++) {
            if (end == live.size()
                    || live.get(end).place() - live.get(end - 1).place() > MAX_STEPS) {
                if (end - start >= MIN_RUN) {
                    readRun(live.subList(start, end));
                }
                start = end;
            }
        }
    }

    private void readRun(List<Version> run) {
        try (Cursor live =
                rows.cursor(Table.LIVE, run.getFirst().key(), run.getLast().key().successor())) {
            for (Version version : run) {
                do {
                    if (!live.next()) {
                        throw gone(version);
                    }
                } while (!live.key().equals(version.key()));
                ofRuns.put(
                        version,
                        KeyBucketRow.message(version.key(), StoredVersion.of(live.value(), rows)));
            }
        }
    }

    private Bytes lookUp(Version version) {
        var keys = new KeyReader(rows);
        StoredVersion stored =
                version.supersededAt() == Version.CURRENT
                        ? keys.latest(version.key())
                        : keys.superseded(version.key(), version.supersededAt());
        if (stored == null) {
            throw gone(version);
        }
        return KeyBucketRow.message(version.key(), stored);
    }

    private static IllegalStateException gone(Version version) {
        return new IllegalStateException("a row of the snapshot is gone: " + version);
    }
}
