package io.leme.store.ratis.transport;

import io.leme.store.net.NettyPorts;
import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Bounds the connections of the peer port, and the memory that they hold together.
///
/// No limit refuses whoever comes next, because that may be the leader. When memory is short, the
/// connection that holds most is closed, and that of a member only if no other holds any. When
/// there are too many, the least recently used one of the most numerous [Standing] is closed. So a
/// flood of one kind displaces only its own kind, and dead connections go before live ones.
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
    private long uses;

    /// What a connection has shown of its other side. With TLS, a call needs a certificate.
    private enum Standing {
        SILENT,
        CALLER,
        MEMBER
    }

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

    /// Counts a new connection until it closes.
    Account open(Channel connection) {
        var account = new Account(connection);
        accounts.add(account);
        var _ = connection.closeFuture().addListener(_ -> account.forget());
        if (accounts.size() > maxConnections) {
            evictLeastUsed();
        }
        return account;
    }

    /// The bytes of requests and replies.
    long heldBytes() {
        return requestBytes + replyBytes;
    }

    private void evictLeastUsed() {
        Map<Standing, List<Account>> kinds = new EnumMap<>(Standing.class);
        accounts.forEach(
                each -> kinds.computeIfAbsent(each.standing, _ -> new ArrayList<>()).add(each));
        List<Account> most = Collections.max(kinds.values(), Comparator.comparingInt(List::size));
        Collections.min(most, Comparator.comparingLong(each -> each.lastUse)).evict();
    }

    private void evictLargest(String what, ToLongFunction<Account> bytes) {
        Comparator<Account> membersLeast =
                Comparator.comparing(
                        each -> each.standing != Standing.MEMBER && bytes.applyAsLong(each) > 0);
        Account largest = Collections.max(accounts, membersLeast.thenComparingLong(bytes));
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
        private Standing standing = Standing.SILENT;
        private long lastUse = ++uses;
        private boolean forgotten;

        private Account(Channel connection) {
            this.connection = connection;
        }

        /// Called when a call begins, or brings bytes.
        ///
        /// @param byMember whether the call names a known member, and was not refused
        void used(boolean byMember) {
            lastUse = ++uses;
            standing = byMember || standing == Standing.MEMBER ? Standing.MEMBER : Standing.CALLER;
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

        private void evict() {
            forget();
            NettyPorts.disconnect(connection);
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
