package io.leme.gateway.cache.index;

import io.leme.gateway.cache.index.IndexKeys.Table;
import io.leme.gateway.cache.rocksdb.IndexDatabase;
import io.leme.gateway.cache.rocksdb.IndexFolder;
import io.leme.gateway.storage.IndexSource;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.ValueTransformer;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates, finds and deletes the indexes of one cache in the database.
///
/// A kind that is defined again has two caches for a while, with the same prefix of keys. So each
/// index has its own header, and a cache touches only those that it has claimed.
///
/// Threads: one at a time. Methods may throw [IndexFailure], and what the store or a key service
/// throws.
///
/// @param owner stands for the cache
record SavedIndexes(IndexFolder folder, StoredType type, IndexSource source, Object owner) {
    private static final Logger LOG = LoggerFactory.getLogger(SavedIndexes.class);
    private static final String OTHER_HISTORY = "the store has another history";

    /// A lag of up to this many revisions causes no rebuild, because a watch replays it quickly.
    private static final long FEW_REVISIONS = 100_000;

    /// One timeout may be due to an election. After two, the old revision is slow to read, and more
    /// attempts would only add load.
    private static final int CHECKS = 2;

    /// A header and its key.
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares them.
    private record Saved(byte[] key, byte[] header) {
        IndexKeys keys() {
            return IndexHeader.keysOf(header);
        }
    }

    /// Replaces the saved index by an empty one.
    TypeIndex create() {
        var random = new SecureRandom();
        byte[] seed = new byte[IndexHeader.SEED_BYTES];
        random.nextBytes(seed);
        var header =
                new IndexHeader(
                        new IndexKeys(random.nextLong(Long.MAX_VALUE)),
                        seal(seed),
                        type.fieldLabels().get());
        delete();
        IndexDatabase database = folder.database();
        boolean _ = database.claim(header.keys().id(), owner);
        database.write(batch -> batch.put(header.keys().header(type), header.encode()));
        return new TypeIndex(database, header.keys(), new IndexTerms(seed, type, header.fields()));
    }

    void delete() {
        IndexDatabase database = folder.database();
        claimAll(database).forEach(each -> delete(database, each));
    }

    private static void delete(IndexDatabase database, Saved saved) {
        IndexKeys keys = saved.keys();
        database.write(batch -> {
            batch.delete(saved.key, null);
            batch.delete(keys.of(Table.PROGRESS, ""), keys.endOf(Table.MARKS));
        });
        database.release(keys.id());
    }

    /// The indexes of this cache, and those of the type that an earlier gateway has left.
    private List<Saved> claimAll(IndexDatabase database) {
        return database.scan(
                IndexKeys.headers(type, "\1"),
                cursor -> {
                    List<Saved> claimed = new ArrayList<>();
                    byte[] key = cursor.seek(IndexKeys.headers(type, ""));
                    for (; key != null; key = cursor.next()) {
                        var saved = new Saved(key, cursor.value());
                        if (database.claim(saved.keys().id(), owner)) {
                            claimed.add(saved);
                        }
                    }
                    return claimed;
                });
    }

    /// The index that an earlier gateway has left, if it can be continued. Else it is deleted.
    ///
    /// @param current revision of the store
    Optional<TypeIndex> find(LongSupplier current) {
        if (!folder.exists()) {
            return Optional.empty();
        }
        IndexDatabase database = folder.database();
        List<Saved> saved = claimAll(database);
        if (saved.isEmpty()) {
            return Optional.empty();
        }
        saved.stream().skip(1).forEach(each -> delete(database, each));
        Optional<TypeIndex> index =
                IndexHeader.decode(saved.getFirst().header)
                        .flatMap(header ->
                                unseal(database, header)
                                        .map(seed -> new IndexTerms(seed, type, header.fields()))
                                        .map(terms ->
                                                new TypeIndex(database, header.keys(), terms)));
        Optional<String> obstacle =
                index.isEmpty()
                        ? Optional.of("its format or its encryption has changed")
                        : obstacle(index.get(), current.getAsLong());
        obstacle.ifPresent(why -> {
            LOG.info("The index of {} can't be continued, because {}.", type.resource(), why);
            delete();
        });
        return index.filter(_ -> obstacle.isEmpty());
    }

    private Optional<String> obstacle(TypeIndex index, long current) {
        IndexProgress progress = index.progress;
        if (progress.unreadable > 0) {
            return Optional.of("values that could not be read may be readable now");
        }
        if (index.lineage().isEmpty()) {
            return Optional.of("it has no lineage of the store");
        }
        if (Math.max(progress.revision, progress.oldest) > current) {
            return Optional.of(OTHER_HISTORY);
        }
        // Rebuilds an index that is far behind, because a scan is then faster than a watch.
        long objects = progress.objects + Math.max(0, progress.remaining);
        if (current - progress.revision > Math.max(FEW_REVISIONS, objects)
                || source.count(current) > 2 * objects) {
            return Optional.of("it is far behind");
        }
        for (int attempt = 0; attempt < CHECKS; attempt++) {
            try {
                return source.continues(index.lineage(), progress.revision)
                                && agreesWithStore(index)
                        ? Optional.empty()
                        : Optional.of(OTHER_HISTORY);
            } catch (ApiException failure) {
                if (!failure.is(StatusReason.SERVER_TIMEOUT)) {
                    failure.throwUnless(StatusReason.EXPIRED);
                    return Optional.of("the changes since are compacted");
                }
                // This count throws if the store is down, so an outage keeps the index.
                var _ = source.count(current);
            }
        }
        return Optional.of("the store takes too long to read its revision");
    }

    /// Compares the number of objects and the last change, because etcd has no lineage that would
    /// reveal a restore.
    private boolean agreesWithStore(TypeIndex index) {
        IndexProgress progress = index.progress;
        long stored = source.count(progress.revision);
        if (index.isComplete()
                && progress.revision >= progress.oldest
                && stored != progress.objects) {
            return false;
        }
        return progress.changed.isEmpty()
                || index.row(progress.changed).version()
                        == source.read(List.of(progress.changed), progress.revision).stream()
                                .mapToLong(ApiObject::resourceVersion)
                                .sum();
    }

    /// Encrypts the seed of an index with the present key.
    ///
    /// @return false if the index has to be built again
    boolean reseal(TypeIndex index) {
        return Optional.ofNullable(index.database.get(index.keys.header(type)))
                .flatMap(IndexHeader::decode)
                .flatMap(header -> unseal(index.database, header))
                .isPresent();
    }

    /// Empty also if the seed was on the disk in clear, and the type is encrypted now.
    private Optional<byte[]> unseal(IndexDatabase database, IndexHeader header) {
        ValueTransformer.Plain seed;
        try {
            seed = source.transformer().fromStorage(IndexHeader.seedKey(type), header.sealedSeed());
        } catch (IOException unknownKey) {
            return Optional.empty();
        }
        if (seed.value().length != IndexHeader.SEED_BYTES
                || (seed.stale() && Arrays.equals(seed.value(), header.sealedSeed()))) {
            return Optional.empty();
        }
        if (seed.stale()) {
            var sealed = new IndexHeader(header.keys(), seal(seed.value()), header.fields());
            database.write(batch -> batch.put(header.keys().header(type), sealed.encode()));
        }
        return Optional.of(seed.value());
    }

    private byte[] seal(byte[] seed) {
        return source.transformer().toStorage(IndexHeader.seedKey(type), seed.clone());
    }
}
