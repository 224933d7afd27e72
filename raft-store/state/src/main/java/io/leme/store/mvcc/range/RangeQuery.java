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
import io.leme.store.mvcc.revision.StoredVersion;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/// Executes one range request on one state of the tables, with etcd's rules for limit, count,
/// filters and order. The requested revision has been checked before.
public final class RangeQuery {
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
        List<VersionedKeyValue> kvs = new ArrayList<>();
        Result.Ranged rest =
                run((key, value, create, mod, version, lease) ->
                        kvs.add(
                                new VersionedKeyValue(
                                        key, Bytes.from(value), create, mod, version, lease)));
        return new Result.Ranged(current, List.copyOf(kvs), rest.count(), rest.more());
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
            return countAll();
        }
        Comparator<VersionedKeyValue> order = order();
        return order == null ? scan(target, true) : sorted(target, order);
    }

    /// Passes the first keys in key order to `sink`, and does not count the others.
    public Result.Ranged page(KeySink sink) {
        return scan(request.keysOnly() ? new KeysOnlySink(sink) : sink, false);
    }

    /// Passes all keys that [#run] may hold in memory to `sizes`, in key order and with the lengths
    /// of their values. For a sorted range these are all keys, because any of them may come first.
    /// Not for empty ranges and count-only requests.
    public void scanCandidates(ObjIntConsumer<Bytes> sizes) {
        KeySink sink = new ValueSizeSink(sizes);
        var _ = request.range().isSingle() ? single(sink) : scan(sink, false);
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

    private Result.Ranged countAll() {
        try (KeyCursor cursor = cursor(request.range())) {
            return result(count(0, cursor), false);
        }
    }

    /// Passes keys to `sink` while they are found.
    private Result.Ranged scan(KeySink sink, boolean withCount) {
        Selection selection = new Selection(request.bounds(), scanLimit(), sink);
        try (KeyCursor cursor = cursor(request.range())) {
            long passed = 0;
            while (!selection.more && cursor.next()) {
                cursor.passTo(selection);
                passed++;
            }
            if (!selection.more && pages != null && !isLatest()) {
                pages.finish(request.range(), revision());
            }
            if (!withCount) {
                return result(selection.passed, selection.more);
            }
            if (!selection.more) {
                return result(passed, false);
            }
            long count = count(passed, cursor);
            if (pages != null) {
                var rest = new KeyInterval(selection.lastKey.successor(), request.range().end());
                pages.putCount(rest, revision(), count - selection.seenUpToLastKey);
            }
            return result(count, true);
        }
    }

    private Result.Ranged sorted(KeySink sink, Comparator<VersionedKeyValue> order) {
        SortedRangeCollector collector = new SortedRangeCollector(request, order);
        boolean sortsValues = request.target() == SortTarget.VALUE;
        long count = scan(sortsValues ? collector : new KeysOnlySink(collector), true).count();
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
    ///
    /// @param passed the number of keys that `cursor` has already passed
    private long count(long passed, KeyCursor cursor) {
        OptionalLong known =
                pages == null ? OptionalLong.empty() : pages.count(request.range(), revision());
        if (known.isPresent()) {
            return known.getAsLong();
        }
        if (isLatest()) {
            return keys.count(request.range());
        }
        long count = passed;
        while (cursor.next()) {
            count++;
        }
        return count;
    }

    private KeyCursor cursor(KeyInterval range) {
        return isLatest() ? keys.latest(range) : keys.at(range, request.revision(), current, pages);
    }

    private long revision() {
        return isLatest() ? current : request.revision();
    }

    private boolean isLatest() {
        return request.revision() <= 0 || request.revision() == current;
    }

    /// How many keys within the revision bounds a scan passes on. Without an explicit order or a
    /// filter, etcd stops one key above the limit in key order, even if it then sorts by something
    /// else. For any other order all keys must be seen first.
    private long scanLimit() {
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
    private record KeysOnlySink(KeySink target) implements KeySink {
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
    private record ValueSizeSink(ObjIntConsumer<Bytes> target) implements KeySink {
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
