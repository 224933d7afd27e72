package io.leme.store.ratis.transport;

import io.netty.channel.Channel;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Bounds the connections of the peer port, and the memory that they hold together.
///
/// No limit refuses whoever comes next, because that may be the leader. When memory is short, the
/// connection that holds most is closed. When there are too many, it is the oldest that has made no
/// call, as none can without the certificate of a member.
///
/// Threads: the event loop.
final class PeerLimits {
    /// A member has one connection to this one, and a few more after a partition.
    private static final int MAX_CONNECTIONS = 128;

    private static final long MIN_REPLY_BYTES = 16 << 20;
    private static final Logger LOG = LoggerFactory.getLogger(PeerLimits.class);

    private final int maxConnections;
    private final long maxRequestBytes;
    private final long maxReplyBytes;
    private final SequencedSet<Account> accounts = new LinkedHashSet<>();
    private long requestBytes;
    private long replyBytes;

    /// @param maxRequestBytes for messages that are incomplete, or wait for their listeners
    /// @param maxReplyBytes for replies that their sockets have not taken
    PeerLimits(int maxConnections, long maxRequestBytes, long maxReplyBytes) {
        this.maxConnections = maxConnections;
        this.maxRequestBytes = maxRequestBytes;
        this.maxReplyBytes = maxReplyBytes;
    }

    /// Requests may take half of the heap, so that every entry that this member can apply fits.
    static PeerLimits ofHeap() {
        long heap = Runtime.getRuntime().maxMemory();
        return new PeerLimits(MAX_CONNECTIONS, heap / 2, Math.max(MIN_REPLY_BYTES, heap / 16));
    }

    /// Counts a new connection until it closes. It is closed at once if all others have made calls,
    /// and they are too many.
    Account open(Channel connection) {
        var account = new Account(connection);
        accounts.add(account);
        var _ = connection.closeFuture().addListener(_ -> account.forget());
        if (accounts.size() > maxConnections) {
            accounts.stream().filter(each -> !each.hasCalled).findFirst().ifPresent(Account::evict);
        }
        return account;
    }

    /// The bytes of requests and replies.
    long heldBytes() {
        return requestBytes + replyBytes;
    }

    private void evictLargest(String what, ToLongFunction<Account> bytes) {
        Account largest = Collections.max(accounts, Comparator.comparingLong(bytes));
        LOG.warn(
                "closing the peer connection from {}, which holds {} bytes of {}",
                largest.connection.remoteAddress(),
                bytes.applyAsLong(largest),
                what);
        largest.evict();
    }

    /// The memory that one connection holds. Limits are checked before bytes are added, so that a
    /// single message passes whatever its size.
    final class Account {
        private final Channel connection;
        private long ownRequestBytes;
        private long ownReplyBytes;
        private boolean hasCalled;
        private boolean forgotten;

        private Account(Channel connection) {
            this.connection = connection;
        }

        void called() {
            hasCalled = true;
        }

        /// @param bytes negative when they are released
        void addRequestBytes(long bytes) {
            if (bytes > 0 && requestBytes > maxRequestBytes) {
                evictLargest("requests", account -> account.ownRequestBytes);
            }
            if (!forgotten) {
                ownRequestBytes += bytes;
                requestBytes += bytes;
            }
        }

        /// @param bytes negative when they are released
        void addReplyBytes(long bytes) {
            if (bytes > 0 && replyBytes > maxReplyBytes) {
                evictLargest("unread replies", account -> account.ownReplyBytes);
            }
            if (!forgotten) {
                ownReplyBytes += bytes;
                replyBytes += bytes;
            }
        }

        /// Bypasses the handlers, because they would wait for the other side to read.
        private void evict() {
            forget();
            var first = connection.pipeline().firstContext();
            var _ = first == null ? connection.close() : first.close();
        }

        private void forget() {
            forgotten = true;
            if (accounts.remove(this)) {
                requestBytes -= ownRequestBytes;
                replyBytes -= ownReplyBytes;
            }
        }
    }
}
