package io.leme.store.ratis.append;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.Membership;
import io.leme.store.consensus.Membership.Peer;
import io.leme.store.ratis.peer.PeerChannels;
import io.leme.store.ratis.peer.PeerProtocol;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps entries above the usual size out of the log while a member of an older release runs, which
/// would end over them. Such a member answers other calls, but not [#KIND].
///
/// Threads: any.
public final class LargeEntryCheck {
    /// Kind of the peer call that every member answers that takes large entries. Its request and
    /// its answer are empty, so [NetworkDelay] uses it too.
    public static final byte KIND = 3;

    private static final Logger LOG = LoggerFactory.getLogger(LargeEntryCheck.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);

    private final int maxEntryBytes;
    private final Membership membership;
    private final PeerChannels channels;
    private final Ticker ticker;
    private long nextWarningNanos;

    /// @param maxEntryBytes the largest entry that this member submits
    public LargeEntryCheck(
            int maxEntryBytes, Membership membership, PeerChannels channels, Ticker ticker) {
        this.maxEntryBytes = maxEntryBytes;
        this.membership = membership;
        this.channels = channels;
        this.ticker = ticker;
        nextWarningNanos = ticker.nanos();
    }

    public static CompletableFuture<byte[]> answer(byte[] question) {
        return CompletableFuture.completedFuture(new byte[0]);
    }

    int maxEntryBytes() {
        return maxEntryBytes;
    }

    /// Whether no member that answers is of an older release.
    CompletableFuture<Boolean> passes() {
        CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
        for (Peer peer : membership.current()) {
            all = all.thenCombine(isOlder(peer.id()), (passes, older) -> passes && !older);
        }
        return all;
    }

    private CompletableFuture<Boolean> isOlder(long member) {
        return answers(member, KIND)
                .thenCombine(
                        answers(member, PeerProtocol.DESCRIBE), (large, other) -> other && !large)
                .thenApply(older -> {
                    if (older) {
                        warn(member);
                    }
                    return older;
                });
    }

    private CompletableFuture<Boolean> answers(long member, byte kind) {
        return channels.call(member, kind, new byte[0], TIMEOUT)
                .handle((_, failure) -> failure == null);
    }

    private synchronized void warn(long member) {
        long now = ticker.nanos();
        if (now - nextWarningNanos >= 0) {
            nextWarningNanos = now + BETWEEN_WARNINGS.toNanos();
            LOG.warn(
                    "requests above 8 MiB time out until member {} is upgraded, because it cannot"
                            + " take them",
                    Long.toHexString(member));
        }
    }
}
