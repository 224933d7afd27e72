package io.leme.store.follow;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.leme.store.command.FollowState;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.error.StoreError;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.hash.HashKvCalculator;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.RevisionEvents;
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
import java.util.List;

/// Compares the keys of this member with those of the source. Throws [FollowException.Diverged] if
/// they differ.
record KeyComparison(Replica replica, SourceMember source) {
    private static final Duration HASH_TIMEOUT = Duration.ofMinutes(10);
    private static final int ATTEMPTS = 4;
    private static final int SAMPLED_REVISIONS = 8;

    /// Looks up the last event of each of the latest revisions at the source, which is quick.
    void compareLatestEvents() {
        try (ReadView view = replica.parts.state().open()) {
            long last = view.revision();
            if (source.header().getRevision() < last) {
                throw new FollowException.Diverged(
                        "the source has gone back before revision "
                                + last
                                + ", probably by a restore");
            }
            if (source.isCompacted(last)) {
                throw new FollowException.Diverged(
                        "the source has compacted its history past revision " + last);
            }
            long first =
                    Math.max(Math.max(1, view.compactRevision()), last - SAMPLED_REVISIONS + 1);
            for (RevisionEvents each :
                    view.history(_ -> true, first, last, SAMPLED_REVISIONS, false).revisions()) {
                compare(each.events().getLast(), each.revision());
            }
        }
    }

    private void compare(Event event, long revision) {
        var request =
                RangeRequest.newBuilder()
                        .setKey(ResponseConverter.byteString(event.kv().key()))
                        .setRevision(revision)
                        .setSerializable(true);
        try {
            List<VersionedKeyValue> found =
                    source.read(KVGrpc.getRangeMethod(), request.build()).getKvsList().stream()
                            .map(EtcdContent::convert)
                            .toList();
            if (!found.equals(event.kind() == Event.Kind.PUT ? List.of(event.kv()) : List.of())) {
                throw new FollowException.Diverged(
                        "the source has another revision "
                                + revision
                                + ", probably after a restore");
            }
        } catch (StatusRuntimeException refused) {
            requireCompacted(refused);
        }
    }

    /// Compares etcd's HashKV, for which both sides read all their keys.
    ///
    /// @param revision 0 for the latest one of the source, which is also used if this is compacted
    /// @return the revision that was compared
    long compareHashes(long revision) {
        FollowState state = replica.state();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            long asked = attempt == 0 ? revision : 0;
            try {
                HashKVResponse theirs =
                        source.call(
                                MaintenanceGrpc.getHashKVMethod(),
                                HashKVRequest.newBuilder().setRevision(asked).build(),
                                HASH_TIMEOUT);
                long at = asked == 0 ? theirs.getHeader().getRevision() : asked;
                if (replica.awaitRevision(state, at, HASH_TIMEOUT) && compare(theirs, at, state)) {
                    return at;
                }
            } catch (StatusRuntimeException refused) {
                requireCompacted(refused);
            }
        }
        throw new FollowException("the source compacts too often for a comparison of the hashes");
    }

    /// A hash depends on the compact revision, so this member hashes as if it had the source's.
    ///
    /// @return false if it has compacted further meanwhile
    private boolean compare(HashKVResponse theirs, long revision, FollowState state) {
        try (ReadView view = replica.parts.state().open()) {
            if (theirs.getCompactRevision() < view.compactRevision()
                    || view.revision() < revision) {
                return false;
            }
            var position =
                    StatePosition.FRESH.withRevisions(view.revision(), theirs.getCompactRevision());
            int ours =
                    new HashKvCalculator(view.rows(), position)
                            .upTo(revision, state.source().bumpRevision());
            if (ours != theirs.getHash() && !areBothEmpty(view, revision)) {
                throw new FollowException.Diverged(
                        "the keys differ from the source's at revision %d: hash %d here, %d there"
                                .formatted(
                                        revision,
                                        Integer.toUnsignedLong(ours),
                                        Integer.toUnsignedLong(theirs.getHash())));
            }
            return true;
        }
    }

    /// Without any key, etcd also hashes the compacted rows that it has not removed yet.
    private boolean areBothEmpty(ReadView view, long revision) {
        ByteString all = ByteString.copyFromUtf8("\0");
        RangeRequest count =
                RangeRequest.newBuilder()
                        .setKey(all)
                        .setRangeEnd(all)
                        .setRevision(revision)
                        .setCountOnly(true)
                        .build();
        return view.range(RequestConverter.range(count)).count() == 0
                && source.read(KVGrpc.getRangeMethod(), count).getCount() == 0;
    }

    private static void requireCompacted(StatusRuntimeException refused) {
        if (!SourceMember.is(refused, StoreError.COMPACTED)) {
            throw refused;
        }
    }
}
