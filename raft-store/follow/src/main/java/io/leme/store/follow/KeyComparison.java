package io.leme.store.follow;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.leme.store.apply.FollowRow;
import io.leme.store.command.FollowState;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.Result;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.hash.HashKvCalculator;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.offline.etcd.EtcdContent;
import io.leme.store.rpc.convert.RequestConverter;
import io.leme.store.rpc.convert.ResponseConverter;
import io.leme.wire.rpc.HashKVRequest;
import io.leme.wire.rpc.HashKVResponse;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.RangeRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares the keys of this member with those of the source. Throws [FollowException.Diverged] if
/// they differ.
record KeyComparison(Replica replica, SourceMember source) {
    private static final Logger LOG = LoggerFactory.getLogger(KeyComparison.class);
    private static final Duration HASH_TIMEOUT = Duration.ofMinutes(1);
    private static final long QUICK_BYTES = 32 << 20;

    /// A larger hash would block the member of etcd for a noticeable time: for seconds if it has to
    /// read from its disk.
    private static final long MAX_HASHED_BYTES = 256 << 20;

    private static final ByteString ALL = SourceMember.ALL_KEYS;

    /// So many of etcd's largest values fit into a response.
    private static final int KEYS_PER_READ = 40;

    private static final int PAGE_ATTEMPTS = 3;

    private static final int SAMPLED_REVISIONS = 8;

    /// Larger values are left to the hashes, so that a sample is quick also over a slow link.
    private static final int MAX_SAMPLED_BYTES = 16 << 10;

    /// Looks up the last event of each of the latest revisions at the source, which is quick.
    void compareLatestEvents() {
        try (ReadView view = replica.parts.state().open()) {
            long last = view.revision();
            if (source.header().getRevision() < last) {
                throw new FollowException.Diverged(
                        "the source has gone back before revision "
                                + last
                                + ", so it was wiped or restored");
            }
            if (source.isCompacted(last)) {
                throw new FollowException.Compacted(last);
            }
            long first =
                    Math.max(Math.max(1, view.compactRevision()), last - SAMPLED_REVISIONS + 1);
            var keys = new KeyReader(view.rows());
            for (long revision = first; revision <= last; revision++) {
                KeyVersion event = keys.lastEventOf(revision);
                if (event != null && !agrees(event, revision)) {
                    throw new FollowException.Diverged(
                            "the source has another revision "
                                    + revision
                                    + ", so it was wiped or restored");
                }
            }
        }
    }

    /// Whether the source has that version at `revision`, or has compacted it.
    boolean agrees(KeyVersion event, long revision) {
        var request =
                RangeRequest.newBuilder()
                        .setKey(ResponseConverter.byteString(event.kv().key()))
                        .setRevision(revision)
                        .setKeysOnly(event.kv().value().length() > MAX_SAMPLED_BYTES);
        try {
            List<VersionedKeyValue> found = atSource(request.build());
            if (request.getKeysOnly()) {
                return found.size() == 1
                        && found.getFirst().modRevision() == event.revision()
                        && found.getFirst().version() == event.kv().version();
            }
            return found.equals(event.deletion() ? List.of() : List.of(event.kv()));
        } catch (StatusRuntimeException refused) {
            requireCompacted(refused);
            return true;
        }
    }

    /// Whether a hash takes so little time that clients can wait for it. etcd blocks the writes of
    /// a member while it hashes.
    boolean isQuick() {
        return source.status().getDbSizeInUse() <= QUICK_BYTES;
    }

    /// Compares etcd's HashKV, for which both sides read all their keys. A hash depends on the
    /// compact revision, so this member hashes as if it had the source's.
    ///
    /// @param revision 0 for the latest one of the source
    /// @return the revision that was compared
    long compareHashes(long revision) {
        long size = source.status().getDbSizeInUse();
        if (size > MAX_HASHED_BYTES) {
            return compareRanges();
        }
        Duration timeout = size <= QUICK_BYTES ? Replica.TIMEOUT : HASH_TIMEOUT;
        FollowState state = replica.state();
        HashKVResponse theirs;
        try {
            theirs =
                    source.call(
                            MaintenanceGrpc.getHashKVMethod(),
                            HashKVRequest.newBuilder().setRevision(revision).build(),
                            timeout);
        } catch (StatusRuntimeException refused) {
            requireCompacted(refused);
            return compareRanges();
        }
        long at = revision == 0 ? theirs.getHeader().getRevision() : revision;
        if (!replica.awaitRevision(state, at, timeout)) {
            throw new StoreErrorException(StoreError.SOURCE_UNAVAILABLE);
        }
        try (ReadView view = replica.parts.state().open()) {
            if (theirs.getCompactRevision() < view.compactRevision()) {
                return compareRanges();
            }
            var position =
                    StatePosition.FRESH.withRevisions(view.revision(), theirs.getCompactRevision());
            if (theirs.getHash()
                    != new HashKvCalculator(view.rows(), position)
                            .upTo(at, state.source().bumpRevision())) {
                // etcd also hashes compacted rows, if its index keeps no key at that revision.
                if (theirs.getCompactRevision() > 0) {
                    LOG.info("the hashes differ at revision {}, comparing the keys", at);
                    return compareRanges();
                }
                throw different(at);
            }
            return at;
        }
    }

    /// Compares the current keys page by page, which does not block etcd. It also works for a
    /// former source that has compacted further than its successor, whose hashes can't be compared.
    private long compareRanges() {
        Optional<ByteString> from = Optional.of(ALL);
        for (int failures = 0; from.isPresent(); ) {
            try {
                from = comparePage(from.get());
                failures = 0;
            } catch (StatusRuntimeException refused) {
                if (++failures == PAGE_ATTEMPTS) {
                    throw refused;
                }
                // The source may just have compacted this member's revision.
                replica.pause(Duration.ofSeconds(1));
            }
        }
        return replica.revision();
    }

    /// Compares at the current revision, and returns the beginning of the next page.
    private Optional<ByteString> comparePage(ByteString from) {
        try (ReadView view = replica.parts.state().open()) {
            if (!FollowRow.read(view.rows()).isComplete()) {
                throw new StoreErrorException(StoreError.FOLLOWER_INCOMPLETE);
            }
            List<VersionedKeyValue> ours = new ArrayList<>();
            Optional<ByteString> next = Optional.of(from);
            for (long bytes = 0;
                    next.isPresent()
                            && bytes < EventBatcher.MAX_BYTES
                            && ours.size() < EventBatcher.MAX_EVENTS; ) {
                Result.Ranged read =
                        view.range(
                                RequestConverter.range(
                                        page(next.get(), view.revision(), KEYS_PER_READ)));
                ours.addAll(read.kvs());
                bytes += read.kvs().stream().mapToLong(kv -> kv.value().length()).sum();
                next =
                        read.more()
                                ? Optional.of(
                                        ResponseConverter.byteString(
                                                ours.getLast().key().successor()))
                                : Optional.empty();
            }
            // With an end, because etcd counts all keys of a range.
            RangeRequest request =
                    page(from, view.revision(), ours.size() + 1).toBuilder()
                            .setRangeEnd(next.orElse(ALL))
                            .build();
            if (!ours.equals(atSource(request))) {
                throw different(view.revision());
            }
            return next;
        }
    }

    private static RangeRequest page(ByteString from, long revision, int keys) {
        return RangeRequest.newBuilder()
                .setKey(from)
                .setRangeEnd(ALL)
                .setRevision(revision)
                .setLimit(keys)
                .build();
    }

    private List<VersionedKeyValue> atSource(RangeRequest request) {
        return source.read(KVGrpc.getRangeMethod(), request).getKvsList().stream()
                .map(EtcdContent::convert)
                .toList();
    }

    private static FollowException different(long revision) {
        return new FollowException.Diverged(
                "the keys differ from the source's at revision " + revision);
    }

    private static void requireCompacted(StatusRuntimeException refused) {
        if (!SourceMember.is(refused, StoreError.COMPACTED)) {
            throw refused;
        }
    }
}
