package io.leme.gateway.storage.keyed;

import io.leme.gateway.storage.ContinueToken;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.PageContent;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.format.ObjectValues;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.TimeSlice;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/// Reads the pages of a list from a key space, all at the same revision.
final class PageReader {
    /// Assumed until a value of the type has been seen.
    private static final long UNKNOWN_VALUE_BYTES = 128 * 1024;

    private final AtomicLong largestValueBytes = new AtomicLong();

    private final KeySpace keys;
    private final StoredType type;
    private final ObjectValues values;
    private final StorageErrors errors;

    PageReader(KeySpace keys, StoredType type, ObjectValues values, StorageErrors errors) {
        this.keys = keys;
        this.type = type;
        this.values = values;
        this.errors = errors;
    }

    ObjectValues values() {
        return values;
    }

    ObjectPage read(ListQuery query) {
        String scope = scope(query.selection());
        if (query.continueToken().isEmpty()) {
            return read(query, scope, scope, revision(query.version()));
        }

        ContinueToken token = ContinueToken.parse(query.continueToken());
        long revision = token.revision() == ContinueToken.NEWEST ? 0 : token.revision();
        try {
            return collect(query, scope, scope + token.start(), revision);
        } catch (StorageFailure failure) {
            throw failure.kind() == StorageFailure.Kind.COMPACTED
                    ? errors.expiredToken(token)
                    : errors.translate(failure, "list");
        }
    }

    /// Learns how large the values of the type can be.
    void noteValue(byte[] value) {
        if (value.length > largestValueBytes.get()) {
            largestValueBytes.accumulateAndGet(value.length, Math::max);
        }
    }

    /// Takes over what another reader of the type has learned about the size of its values.
    void expectValuesOf(PageReader other) {
        largestValueBytes.set(other.largestValueBytes.get());
    }

    /// Refuses a read of a revision that the store has not reached.
    void requireReached(ReadVersion version, long reached) {
        long asked =
                switch (version) {
                    case ReadVersion.MostRecent most -> 0;
                    case ReadVersion.Any any -> 0;
                    case ReadVersion.NotOlderThan(long revision) -> revision;
                    case ReadVersion.Exact(long revision) -> revision;
                };
        if (asked > reached) {
            throw ApiErrors.tooLargeResourceVersion(asked, reached);
        }
    }

    private ObjectPage read(ListQuery query, String scope, String from, long revision) {
        try {
            ObjectPage page = collect(query, scope, from, revision);
            requireReached(query.version(), page.resourceVersion());
            return page;
        } catch (StorageFailure failure) {
            if (failure.kind() == StorageFailure.Kind.FUTURE_REVISION) {
                throw ApiErrors.tooLargeResourceVersion(revision, keys.read(scope).revision());
            }
            throw errors.translate(failure, "list");
        }
    }

    private ObjectPage collect(ListQuery query, String scope, String from, long revision) {
        var page = new PageContent(type, query);
        SelectionPredicate selection = query.selection();
        String only = scope + selection.name().orElse("");
        ChunkedRange range =
                selection.name().isPresent()
                                && !selection.namespace().isEmpty()
                                && from.equals(scope)
                        ? range(only, only + "\0", revision)
                        : range(from, KeySpace.endOfPrefix(scope), revision);
        while (true) {
            KeySpace.Found found = range.next(page.wantedKeys());
            long pinned = range.revision();
            long wantedLater = page.wantedKeys() - found.entries().size();
            if (selection.isWholeScope()
                    && wantedLater > 0
                    && found.count() > found.entries().size()) {
                range.readAhead(wantedLater);
            }
            int seen = 0;
            var slice = new TimeSlice();
            for (KeySpace.Entry entry : found.entries()) {
                seen++;
                slice.check();
                if (type.isObjectKey(entry.key())) {
                    page.offer(decode(entry));
                }
                if (page.isFull() && found.count() > seen) {
                    String lastKey = entry.key().substring(scope.length());
                    return page.partial(pinned, lastKey, OptionalLong.of(found.count() - seen));
                }
            }
            if (found.count() <= seen) {
                return page.last(pinned);
            }
        }
    }

    ChunkedRange range(String from, String end, long revision) {
        long largest = largestValueBytes.get();
        return new ChunkedRange(
                keys, from, end, revision, largest == 0 ? UNKNOWN_VALUE_BYTES : largest);
    }

    ApiObject decode(KeySpace.Entry entry) {
        noteValue(entry.value());
        return values.read(entry.key(), entry.value(), entry.modRevision()).object();
    }

    private static long revision(ReadVersion version) {
        return version instanceof ReadVersion.Exact(long revision) ? revision : 0;
    }

    private String scope(SelectionPredicate selection) {
        return selection.namespace().isEmpty()
                ? type.keyPrefix()
                : type.keyPrefix() + selection.namespace() + "/";
    }
}
