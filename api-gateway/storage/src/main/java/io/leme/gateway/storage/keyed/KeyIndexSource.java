package io.leme.gateway.storage.keyed;

import io.leme.gateway.storage.IndexSource;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.ValueTransformer;
import io.leme.machinery.codec.ApiObject;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The objects of a key space, as an index reads them.
record KeyIndexSource(
        KeySpace keys,
        StoredType type,
        PageReader pages,
        StorageErrors errors,
        LongSupplier nanoTime)
        implements IndexSource {
    @Override
    public Supplier<Chunk> scan(String from) {
        ChunkedRange range =
                pages.range(type.keyPrefix() + from, end(), ChunkedRange.ALWAYS_NEWEST);
        return () -> {
            KeySpace.Found found = errors.call("list", () -> range.next(Long.MAX_VALUE));
            String next = range.position().substring(type.keyPrefix().length());
            long remaining = found.count() - found.entries().size();
            if (remaining > 0) {
                range.readAhead(Long.MAX_VALUE);
            }
            return new Chunk(found.revision(), next, remaining, () -> decode(found.entries()));
        };
    }

    @Override
    public long count(long revision) {
        return errors.call("list", () -> keys.range(type.keyPrefix(), end(), 1, revision)).count();
    }

    @Override
    public List<ApiObject> read(List<String> paths, long revision) {
        List<String> wanted = paths.stream().map(type.keyPrefix()::concat).toList();
        return decode(errors.call("list", () -> keys.readAll(wanted, revision)));
    }

    @Override
    public ObjectWatch follow(long revision) {
        return errors.call(
                "watch",
                () ->
                        FeedWatch.follow(
                                keys, type, pages, revision, FeedWatch.Reader.INDEX, nanoTime));
    }

    @Override
    public boolean continues(String lineage, long revision) {
        return errors.call("watch", () -> keys.continues(type.keyPrefix(), lineage, revision));
    }

    @Override
    public ValueTransformer transformer() {
        return pages.values().transformer();
    }

    private List<ApiObject> decode(List<KeySpace.Entry> entries) {
        return entries.stream()
                .filter(each -> type.isObjectKey(each.key()))
                .map(pages::decode)
                .toList();
    }

    private String end() {
        return KeySpace.endOfPrefix(type.keyPrefix());
    }
}
