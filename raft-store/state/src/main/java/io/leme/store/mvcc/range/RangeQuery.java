package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Range;
import io.leme.store.command.Range.RevisionBounds;
import io.leme.store.command.Range.SortOrder;
import io.leme.store.command.Range.SortTarget;
import io.leme.store.command.Result;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.store.mvcc.revision.RevisionWindow;
import io.leme.store.mvcc.revision.StoredVersion;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/// Executes one range request on one state of the tables, with etcd's rules for limit, count,
/// filters and order. The requested revision has been checked before.
public final class RangeQuery {
    /// A sort may keep this many keys before their memory is counted.
    private static final int FEW_KEYS = 10_000;

    private final KeyReader keys;
    private final Range request;

    /// The current revision. The response header holds it, whatever revision was requested.
    private final long current;

    /// Null unless the state is that of a published revision.
    private final @Nullable RecentPages pages;

    public RangeQuery(KeyReader keys, Range request, long current) {
        this(keys, request, current, null);
    }

    public RangeQuery(KeyReader keys, Range request, long current, @Nullable RecentPages pages) {
        this.pages = pages;
        this.keys = keys;
        this.request = request;
        this.current = current;
    }

    /// Returns the result with its keys, for callers that know that they fit into memory.
    public Result.Ranged run() {
        return collect(this::run, MemoryLimit.none());
    }

    /// Returns the result with its keys, and adds their memory to `limit`.
    public Result.Ranged run(MemoryLimit limit) {
        boolean keepsFew =
                request.limit() > 0
                        && request.limit() <= FEW_KEYS
                        && request.target() != SortTarget.VALUE;
        if (order() == null || keepsFew) {
            return collect(this::run, limit);
        }
        scanCandidates(
                (key, bytes) -> limit.require(MemoryLimit.ofRead(key, holdsValues() ? bytes : 0)));
        return run();
    }

    /// Returns the result of `read` with the keys that it passes on, whose memory `limit` counts.
    public static Result.Ranged collect(Function<KeySink, Result.Ranged> read, MemoryLimit limit) {
        List<VersionedKeyValue> kvs = new ArrayList<>();
        Result.Ranged rest =
                read.apply((key, value, create, mod, version, lease) -> {
                    limit.require(MemoryLimit.ofRead(key, value.remaining()));
                    kvs.add(
                            new VersionedKeyValue(
                                    key, Bytes.from(value), create, mod, version, lease));
                });
        return new Result.Ranged(rest.revision(), List.copyOf(kvs), rest.count(), rest.more());
    }

    /// Passes the keys to `sink` and returns the result without them.
    public Result.Ranged run(KeySink sink) {
        if (request.range().isEmpty()) {
            return result(0, false);
        }
        KeySink target = request.keysOnly() ? new KeysOnlySink(sink) : sink;
        if (request.range().isSingle()) {
            return single(target);
        }
        if (request.countOnly()) {
            return result(count(), false);
        }
        Comparator<VersionedKeyValue> order = order();
        if (order == null) {
            return request.keysOnly() ? scanKeys(sink) : scan(sink, true);
        }
        KeyCursor reverse =
                request.target() == SortTarget.KEY && pages != null
                        ? keys.descending(request.range(), revision(), current)
                        : null;
        return reverse == null ? sorted(target, order) : descend(reverse, target);
    }

    /// Passes the first keys in key order to `sink`, and does not count the others.
    public Result.Ranged page(KeySink sink) {
        return scan(request.keysOnly() ? new KeysOnlySink(sink) : sink, false);
    }

    /// Passes all keys that [#run] may hold in memory to `sizes`, in key order and with the lengths
    /// of their values. For a sorted range these are all keys, because any of them may come first.
    public void scanCandidates(ObjIntConsumer<Bytes> sizes) {
        if (request.countOnly() || request.range().isEmpty()) {
            return;
        }
        KeySink sink = new ValueSizeSink(sizes);
        var _ = request.range().isSingle() ? single(sink) : scan(sink, false);
    }

    /// The memory of the keys that [#run] returns.
    public long resultBytes() {
        long[] sum = {0};
        var _ = run(new ValueSizeSink((key, bytes) -> sum[0] += MemoryLimit.ofRead(key, bytes)));
        return sum[0];
    }

    /// Whether [#run] also holds the values of the keys in memory.
    public boolean holdsValues() {
        return !request.keysOnly() || request.target() == SortTarget.VALUE;
    }

    private Result.Ranged result(long count, boolean more) {
        return new Result.Ranged(current, List.of(), count, more);
    }

    private Result.Ranged single(KeySink sink) {
        Bytes key = request.range().from();
        StoredVersion version = version(key);
        if (version == null) {
            return result(0, false);
        }
        if (!request.countOnly() && request.bounds().include(version.create(), version.mod())) {
            sink.take(key, version);
        }
        return result(1, false);
    }

    private @Nullable StoredVersion version(Bytes key) {
        return isLatest() ? keys.latest(key) : keys.at(key, request.revision());
    }

    /// Passes keys to `sink` while they are found.
    private Result.Ranged scan(KeySink sink, boolean withCount) {
        Selection selection = new Selection(request.bounds(), scanLimit(), sink);
        scan(selection, selection);
        if (!withCount) {
            return result(selection.passed, selection.more);
        }
        if (!selection.more) {
            return result(selection.seen, false);
        }
        long count = count();
        if (pages != null) {
            var rest = new KeyInterval(selection.lastKey.successor(), request.range().end());
            pages.counts().put(rest, revision(), count - selection.seenUpToLastKey);
        }
        return result(count, true);
    }

    /// Passes keys to `sink`, which feeds `selection`, until the selection is full.
    private void scan(Selection selection, KeySink sink) {
        try (KeyCursor cursor = keys.at(request.range(), revision(), current, pages)) {
            while (!selection.more && cursor.next()) {
                cursor.passTo(sink);
            }
        }
        if (!selection.more && pages != null && !isLatest()) {
            pages.finish(request.range(), revision());
        }
    }

    /// Scans without values, so that a whole range can come from the [KeyListCache].
    private Result.Ranged scanKeys(KeySink sink) {
        if (pages == null || scanLimit() != Long.MAX_VALUE) {
            return scan(new KeysOnlySink(sink), true);
        }
        var selection = new Selection(request.bounds(), Long.MAX_VALUE, sink);
        Consumer<KeySink> fromTables = all -> scan(selection, new KeysOnlySink(all));
        pages.keyLists().read(request.range(), reader(), fromTables, selection);
        return result(selection.seen, false);
    }

    private Result.Ranged descend(KeyCursor reverse, KeySink sink) {
        long limit = request.limit() > 0 ? request.limit() : Long.MAX_VALUE;
        var selection = new Selection(request.bounds(), limit, sink);
        try (reverse) {
            while (!selection.more && reverse.next()) {
                reverse.passTo(selection);
            }
        }
        return result(selection.more ? count() : selection.seen, selection.more);
    }

    private Result.Ranged sorted(KeySink sink, Comparator<VersionedKeyValue> order) {
        SortedRangeCollector collector = new SortedRangeCollector(request, order);
        boolean sortsValues = request.target() == SortTarget.VALUE;
        long count = (sortsValues ? scan(collector, true) : scanKeys(collector)).count();
        List<VersionedKeyValue> sorted = collector.sorted();
        boolean more = request.limit() > 0 && sorted.size() > request.limit();
        for (VersionedKeyValue kv : more ? sorted.subList(0, (int) request.limit()) : sorted) {
            sink.take(
                    kv.key(),
                    valueOf(kv).toBuffer(),
                    kv.createRevision(),
                    kv.modRevision(),
                    kv.version(),
                    kv.lease());
        }
        return result(count, more);
    }

    /// Reads the value that a [SortedRangeCollector] has left out, unless only keys are requested.
    private Bytes valueOf(VersionedKeyValue kv) {
        if (request.keysOnly() || request.target() == SortTarget.VALUE) {
            return kv.value();
        }
        return Objects.requireNonNull(version(kv.key()), "a key is missing from the view").value();
    }

    /// Counts all keys of the range.
    private long count() {
        if (pages != null) {
            return pages.counts().count(request.range(), reader());
        }
        return isLatest() ? keys.count(request.range()) : reader().scanCount(request.range());
    }

    private RevisionReader reader() {
        long compacted = pages == null ? revision() : pages.compactRevision();
        return new RevisionReader(keys, revision(), new RevisionWindow(current, compacted));
    }

    private long revision() {
        return isLatest() ? current : request.revision();
    }

    boolean isLatest() {
        return request.revision() <= 0 || request.revision() == current;
    }

    /// How many keys within the revision bounds a scan passes on. Without an explicit order or a
    /// filter, etcd stops one key above the limit in key order, even if it then sorts by something
    /// else. For any other order all keys must be seen first.
    long scanLimit() {
        if (request.limit() <= 0 || request.limit() == Long.MAX_VALUE) {
            return Long.MAX_VALUE;
        }
        if (order() == null) {
            return request.limit();
        }
        boolean stops =
                request.order() == SortOrder.NONE && request.bounds().equals(RevisionBounds.NONE);
        return stops ? request.limit() + 1 : Long.MAX_VALUE;
    }

    /// Null if the result is in key order, like the scan. A sort target other than the key without
    /// an order means ascending.
    private @Nullable Comparator<VersionedKeyValue> order() {
        Comparator<VersionedKeyValue> ascending =
                switch (request.target()) {
                    case KEY -> Comparator.comparing(VersionedKeyValue::key);
                    case VERSION -> Comparator.comparingLong(VersionedKeyValue::version);
                    case CREATE -> Comparator.comparingLong(VersionedKeyValue::createRevision);
                    case MOD -> Comparator.comparingLong(VersionedKeyValue::modRevision);
                    case VALUE -> Comparator.comparing(VersionedKeyValue::value);
                };
        return switch (request.order()) {
            case DESCEND -> ascending.reversed();
            case NONE, ASCEND -> request.target() == SortTarget.KEY ? null : ascending;
        };
    }

    /// Passes on the first `limit` keys within the revision bounds, and records whether there are
    /// more.
    private static final class Selection implements KeySink {
        private final RevisionBounds bounds;
        private final long limit;
        private final KeySink target;
        private long passed;
        private boolean more;
        private long seen;

        /// The last key that was passed on, and the number of keys up to it, within the bounds or
        /// not.
        private Bytes lastKey = Bytes.EMPTY;

        private long seenUpToLastKey;

        Selection(RevisionBounds bounds, long limit, KeySink target) {
            this.bounds = bounds;
            this.limit = limit;
            this.target = target;
        }

        @Override
        public void take(
                Bytes key, ByteBuffer value, long create, long mod, long version, long lease) {
            if (selects(key, create, mod)) {
                target.take(key, value, create, mod, version, lease);
            }
        }

        @Override
        public void take(Bytes key, StoredVersion version) {
            if (selects(key, version.create(), version.mod())) {
                target.take(key, version);
            }
        }

        private boolean selects(Bytes key, long create, long mod) {
            seen++;
            if (!bounds.include(create, mod)) {
                return false;
            }
            if (passed == limit) {
                more = true;
                return false;
            }
            passed++;
            lastKey = key;
            seenUpToLastKey = seen;
            return true;
        }
    }

    /// Passes keys on with empty values, and reads no separate value.
    record KeysOnlySink(KeySink target) implements KeySink {
        private static final ByteBuffer NO_VALUE = ByteBuffer.allocate(0);

        @Override
        public void take(
                Bytes key, ByteBuffer value, long create, long mod, long version, long lease) {
            target.take(key, NO_VALUE.duplicate(), create, mod, version, lease);
        }

        @Override
        public void take(Bytes key, StoredVersion version) {
            take(
                    key,
                    NO_VALUE,
                    version.create(),
                    version.mod(),
                    version.version(),
                    version.lease());
        }
    }

    /// Passes keys on with the lengths of their values, and reads no separate value.
    record ValueSizeSink(ObjIntConsumer<Bytes> target) implements KeySink {
        @Override
        public void take(
                Bytes key, ByteBuffer value, long create, long mod, long version, long lease) {
            target.accept(key, value.remaining());
        }

        @Override
        public void take(Bytes key, StoredVersion version) {
            target.accept(key, version.valueBytes());
        }
    }
}
