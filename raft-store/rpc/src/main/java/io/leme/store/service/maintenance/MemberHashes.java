package io.leme.store.service.maintenance;

import io.leme.store.base.ByteInput;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.ReadViewSource;
import io.leme.store.service.BoundedExecutor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Gets the hashes of the keys that [CorruptionCheck] compares: those of this member, and those of
/// the others. Every member answers, whatever its own flags are. Threads: any.
public final class MemberHashes {
    private static final byte CURRENT_HASH = 25;
    private static final byte COMPACTION_HASH = 26;
    private static final byte APPLIED_HASH = 27;

    /// A hash reads all keys.
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final ReadViewSource views;
    private final CompactionHashes compactions;
    private final ReadIndex readIndex;
    private final PeerCalls peers;
    private final BoundedExecutor reads;

    /// HashKV up to `revision`.
    record Hash(long revision, long compactRevision, int value) {
        /// A compaction changes the hash of every revision.
        boolean isComparableWith(Hash other) {
            return compactRevision == other.compactRevision;
        }

        private byte[] encode() {
            return PeerCalls.payload(revision, compactRevision, value);
        }

        private static Optional<Hash> decode(byte[] bytes) {
            var input = new ByteInput(ByteBuffer.wrap(bytes));
            return input.hasMore()
                    ? Optional.of(new Hash(input.fixed64(), input.fixed64(), (int) input.fixed64()))
                    : Optional.empty();
        }
    }

    public MemberHashes(
            ReadViewSource views,
            CompactionHashes compactions,
            ReadIndex readIndex,
            PeerCalls peers,
            BoundedExecutor reads) {
        this.views = views;
        this.compactions = compactions;
        this.readIndex = readIndex;
        this.peers = peers;
        this.reads = reads;
        peers.serve(CURRENT_HASH, call -> upTo(revision(call)).thenApply(MemberHashes::reply));
        peers.serve(APPLIED_HASH, call -> applied(revision(call)).thenApply(MemberHashes::reply));
        peers.serve(
                COMPACTION_HASH,
                call -> ofCompaction(revision(call)).thenApply(MemberHashes::reply));
    }

    /// The hash of all that this member has applied.
    CompletableFuture<Optional<Hash>> current() {
        return upTo(Long.MAX_VALUE);
    }

    /// The hash from just before the last compaction; empty if this member has none.
    CompletableFuture<Optional<Hash>> lastCompaction() {
        try (ReadView view = views.open()) {
            return ofCompaction(view.compactRevision());
        }
    }

    /// Empty if the member does not answer, or has compacted the revision.
    CompletableFuture<Optional<Hash>> current(long member, long revision) {
        return ask(member, CURRENT_HASH, revision);
    }

    /// Empty if the member does not answer, or has no hash of that compaction.
    CompletableFuture<Optional<Hash>> compaction(long member, long revision) {
        return ask(member, COMPACTION_HASH, revision);
    }

    /// The hash up to `revision`, or as far as this member has come. It needs no leader.
    CompletableFuture<Optional<Hash>> applied(long revision) {
        return reads.submit(() -> read(revision));
    }

    /// The same of another member. One of an earlier release answers only while there is a leader.
    CompletableFuture<Optional<Hash>> applied(long member, long revision) {
        return call(member, APPLIED_HASH, revision)
                .exceptionallyCompose(_ -> current(member, revision));
    }

    /// After the read index a member has every revision that the caller had, so the hash of a lower
    /// one shows that it has lost writes.
    private CompletableFuture<Optional<Hash>> upTo(long revision) {
        return readIndex.await().thenCompose(_ -> applied(revision));
    }

    private Optional<Hash> read(long revision) {
        try (ReadView view = views.open()) {
            long upTo = Math.min(revision, view.revision());
            return upTo < view.compactRevision()
                    ? Optional.empty()
                    : Optional.of(new Hash(upTo, view.compactRevision(), view.hashKv(upTo)));
        }
    }

    private CompletableFuture<Optional<Hash>> ofCompaction(long revision) {
        return compactions
                .at(revision)
                .thenApply(recorded ->
                        recorded.map(it -> new Hash(revision, it.compactRevision(), it.hash())));
    }

    private CompletableFuture<Optional<Hash>> ask(long member, byte kind, long revision) {
        return call(member, kind, revision).exceptionally(_ -> Optional.empty());
    }

    private CompletableFuture<Optional<Hash>> call(long member, byte kind, long revision) {
        byte[] call = PeerCalls.payload(revision);
        return peers.call(member, kind, call, TIMEOUT).thenApply(Hash::decode);
    }

    private static long revision(byte[] call) {
        return new ByteInput(ByteBuffer.wrap(call)).fixed64();
    }

    private static byte[] reply(Optional<Hash> hash) {
        return hash.map(Hash::encode).orElseGet(() -> new byte[0]);
    }
}
