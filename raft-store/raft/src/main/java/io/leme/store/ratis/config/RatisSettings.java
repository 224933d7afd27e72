package io.leme.store.ratis.config;

import io.leme.common.x509.HandshakeTrustManager;
import io.leme.store.base.StoreBudget;
import io.leme.store.consensus.PeerEndpoint;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.X509ExtendedKeyManager;

/// Settings of one member's log.
///
/// @param directory of the log; created when absent; nothing else may write there
/// @param self id of this member, one of `members`
/// @param cluster id of the cluster, the same on all members
/// @param members all voting members, with the addresses of their peer ports
/// @param listeners where this member's peer port listens
/// @param timing heartbeat and election timeout
/// @param tls certificates of the peer port; without them peers use plain text
/// @param joining whether this member waits to be added to a running cluster
/// @param fsync whether entries are on disk before they count as written
/// @param maxEntryBytes the largest entry that this member submits
public record RatisSettings(
        Path directory,
        long self,
        long cluster,
        List<Member> members,
        PeerListeners listeners,
        Timing timing,
        Optional<PeerTls> tls,
        boolean joining,
        boolean fsync,
        int maxEntryBytes) {
    /// Size of an entry that every member takes, also one of an older release.
    public static final int USUAL_ENTRY_BYTES = 8 << 20;

    /// Size of the largest entry. A smaller value would make existing logs unreadable.
    public static final int MAX_ENTRY_BYTES = 128 << 20;

    public RatisSettings {
        members = List.copyOf(members);
        Set<Long> ids = new HashSet<>();
        for (Member member : members) {
            if (!ids.add(member.id())) {
                throw new IllegalArgumentException(
                        "two members have the id " + Long.toHexString(member.id()));
            }
        }
        if (!ids.contains(self)) {
            throw new IllegalArgumentException(
                    "this member, " + Long.toHexString(self) + ", is not one of the members");
        }
    }

    /// The directory in which Ratis keeps the segments of the log.
    public Path segments() {
        return directory.resolve(PeerIds.group(cluster).getUuid().toString()).resolve("current");
    }

    /// The directory of a checkpoint that is being fetched.
    public Path incoming() {
        return directory.resolveSibling(directory.getFileName() + ".incoming");
    }

    /// The directory of the checkpoints that are being sent.
    public Path outgoing() {
        return directory.resolveSibling(directory.getFileName() + ".outgoing");
    }

    /// The sockets of the peer port.
    ///
    /// @param addresses empty for a member that no other can reach
    /// @param reusePort whether other processes may listen on the same ports (`SO_REUSEPORT`)
    /// @param plaintext those of the addresses that have no TLS, also if there are certificates
    public record PeerListeners(
            List<Address> addresses, boolean reusePort, Set<Address> plaintext) {
        public PeerListeners {
            addresses = List.copyOf(addresses);
            plaintext = Set.copyOf(plaintext);
        }
    }

    /// A host name or address literal, and a port; 0 is any free port to listen on.
    public record Address(String host, int port) {
        public Address {
            if (host.isBlank()) {
                throw new IllegalArgumentException("an address needs a host");
            }
            if (port < 0 || port > 65535) {
                throw new IllegalArgumentException("port " + port + " is out of range");
            }
        }

        public static Address of(PeerEndpoint endpoint) {
            return new Address(endpoint.host(), endpoint.port());
        }

        /// The reverse of [#toString].
        public static Address parse(String text) {
            int colon = text.lastIndexOf(':');
            String host = text.substring(0, colon);
            return new Address(
                    host.startsWith("[") ? host.substring(1, host.length() - 1) : host,
                    Integer.parseInt(text.substring(colon + 1)));
        }

        @Override
        public String toString() {
            return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
        }
    }

    /// @param secure whether it is called with TLS, if this member has certificates
    public record Member(long id, Address address, boolean secure) {
        public Member(long id, Address address) {
            this(id, address, true);
        }

        public Member(long id, PeerEndpoint endpoint) {
            this(id, Address.of(endpoint), endpoint.secure());
        }
    }

    /// etcd's `--heartbeat-interval` and `--election-timeout`. A follower starts an election after
    /// one to one and a half election timeouts of silence.
    public record Timing(int heartbeatMillis, int electionMillis) {
        public Timing {
            if (heartbeatMillis < 1 || electionMillis < 5 * heartbeatMillis) {
                throw new IllegalArgumentException(
                        "the election timeout (%d ms) must be at least 5 heartbeats (%d ms each)"
                                .formatted(electionMillis, heartbeatMillis));
            }
        }
    }

    /// How much of the log is kept.
    ///
    /// @param flushEveryEntries entries between two flushes of the state; a restart replays about
    ///   as many (etcd: `--snapshot-count`)
    /// @param keepEntries entries kept although the state is durable, so that a member that was
    ///   away for a short time needs no checkpoint; fewer if they are very large
    ///   ([io.leme.store.ratis.log.LogRetention])
    /// @param segmentBytes size of a file of the log; only whole files are deleted
    /// @param unarchivedEntries the most entries that are kept because the archive lacks them; 0
    ///   without an archive
    public record Retention(
            int flushEveryEntries, int keepEntries, int segmentBytes, int unarchivedEntries) {
        public static final Retention DEFAULT =
                new Retention(10_000, 2_000, StoreBudget.ofHeap().logSegmentBytes());

        public Retention(int flushEveryEntries, int keepEntries, int segmentBytes) {
            this(flushEveryEntries, keepEntries, segmentBytes, 0);
        }

        public Retention {
            if (flushEveryEntries < 10 || keepEntries < 0 || segmentBytes < 4096) {
                throw new IllegalArgumentException(
                        "invalid log retention: every %d, keep %d, segments of %d bytes"
                                .formatted(flushEveryEntries, keepEntries, segmentBytes));
            }
        }
    }

    /// Certificates of the peer port. Both sides of a connection show one that `trust` accepts.
    ///
    /// @param required whether members with an `http` URL are called with TLS too
    public record PeerTls(
            X509ExtendedKeyManager keys,
            HandshakeTrustManager trust,
            List<String> protocols,
            List<String> cipherSuites,
            boolean required) {
        public PeerTls {
            protocols = List.copyOf(protocols);
            cipherSuites = List.copyOf(cipherSuites);
        }
    }
}
