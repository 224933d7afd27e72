package io.leme.store.server;

import io.leme.store.base.StoreBudget;
import io.leme.store.config.ClusterSettings;
import io.leme.store.config.ClusterSettings.MemberAddress;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.MemberSettings.LogRetention;
import io.leme.store.config.PortTlsSettings;
import io.leme.store.config.SocketUrl;
import io.leme.store.config.StoreSettings;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.config.RatisSettings.Member;
import io.leme.store.ratis.config.RatisSettings.PeerListeners;
import io.leme.store.ratis.config.RatisSettings.PeerTls;
import io.leme.store.ratis.config.RatisSettings.Retention;
import io.leme.store.ratis.config.RatisSettings.Timing;
import io.leme.store.ratis.log.FormerMembers;
import io.leme.store.service.cluster.KnownCluster;
import io.leme.store.storage.files.LogDirectory;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Derives the settings of the Raft log from those of the member.
public final class RatisSettingsFactory {
    private static final Logger LOG = LoggerFactory.getLogger(RatisSettingsFactory.class);

    /// So many must fit into the memory budget, which is only a part of the heap.
    private static final int COPIES_OF_A_REQUEST = 8;

    /// More than the envelope and the log add to a request.
    private static final int ENTRY_OVERHEAD_BYTES = 4096;

    private RatisSettingsFactory() {}

    public static RatisSettings of(StoreSettings settings, Path directory) {
        ClusterSettings cluster = settings.cluster();
        checkReachable(settings);
        Timing timing =
                new Timing(
                        Math.toIntExact(cluster.heartbeatInterval().toMillis()),
                        Math.toIntExact(cluster.electionTimeout().toMillis()));
        return new RatisSettings(
                directory,
                settings.member().id(),
                cluster.clusterId(),
                cluster.members().stream().map(RatisSettingsFactory::member).toList(),
                listeners(settings),
                timing,
                settings.member().security().peer().map(peer -> tls(peer, requiresTls(settings))),
                settings.added(),
                settings.member().fsync(),
                maxEntryBytes(cluster.maxRequestBytes(), StoreBudget.ofHeap()));
    }

    /// Room for one request, as far as the memory allows: on its way from the client to the state
    /// and the watchers, a request is on the heap several times.
    static int maxEntryBytes(int maxRequestBytes, StoreBudget budget) {
        int affordable =
                Math.clamp(
                        budget.totalBytes() / COPIES_OF_A_REQUEST,
                        RatisSettings.USUAL_ENTRY_BYTES,
                        RatisSettings.MAX_ENTRY_BYTES);
        long wanted = (long) maxRequestBytes + ENTRY_OVERHEAD_BYTES;
        if (wanted > affordable) {
            LOG.warn(
                    "--max-request-bytes={} is not reached: requests above {} bytes are refused"
                            + " as too large, because {}",
                    maxRequestBytes,
                    affordable - ENTRY_OVERHEAD_BYTES,
                    affordable == RatisSettings.MAX_ENTRY_BYTES
                            ? "the log takes no larger entries"
                            : "the heap is too small: a request needs 11 times its size");
        }
        return Math.clamp(wanted, RatisSettings.USUAL_ENTRY_BYTES, affordable);
    }

    public static Retention retention(StoreSettings settings) {
        LogRetention retention = settings.member().retention();
        return new Retention(
                retention.snapshotCount(),
                retention.catchUpEntries(),
                Retention.DEFAULT.segmentBytes(),
                settings.member().archive().isPresent()
                        ? StoreBudget.ofHeap().unarchivedEntries()
                        : 0);
    }

    /// Each address at which another member may be found without the state and the log.
    public static List<Member> otherMembers(StoreSettings settings) throws IOException {
        List<Member> all = new ArrayList<>();
        KnownCluster.savedPeerUrls(settings.member().dataDirectory())
                .forEach((id, urls) ->
                        urls.stream()
                                .map(URI::create)
                                .forEach(url ->
                                        all.add(new Member(id, address(url), isSecure(url)))));
        settings.cluster().members().forEach(member -> all.add(member(member)));
        Set<Long> former = FormerMembers.read(LogDirectory.in(settings.member().dataDirectory()));
        return all.stream()
                .filter(member -> !former.contains(member.id()))
                .filter(member -> member.id() != settings.member().id())
                .distinct()
                .toList();
    }

    private static Member member(MemberAddress member) {
        URI url = member.peerUrls().getFirst();
        return new Member(member.id(), address(url), isSecure(url));
    }

    /// Members connect to each other by TCP, and begin with the first URL of each.
    private static void checkReachable(StoreSettings settings) {
        List<MemberAddress> members = settings.cluster().members();
        for (MemberAddress member : members) {
            URI url = member.peerUrls().getFirst();
            if (members.size() > 1 && new SocketUrl(url).unixPath().isPresent()) {
                throw new InvalidSettingsException(
                        """
                        --initial-cluster: %s: only a cluster of one member can have a Unix socket \
                        as its peer URL\
                        """
                                .formatted(url));
            }
        }
    }

    /// Leaves out the URLs that no member would connect to. A plaintext port beside one with TLS
    /// lets everybody take part in Raft, so it is opened only while this member advertises one.
    private static PeerListeners listeners(StoreSettings settings) {
        boolean onlyTls = usesOnlyTls(settings);
        List<Address> addresses = new ArrayList<>();
        Set<Address> plaintext = new HashSet<>();
        for (URI url : settings.member().urls().listenPeers()) {
            if (new SocketUrl(url).unixPath().isPresent()) {
                LOG.warn("--listen-peer-urls: {} is not opened, because members use TCP", url);
            } else if (isSecure(url)) {
                addresses.add(address(url));
            } else if (onlyTls) {
                LOG.warn("--listen-peer-urls: {} is not opened, because members use TLS", url);
            } else {
                addresses.add(address(url));
                plaintext.add(address(url));
            }
        }
        return new PeerListeners(addresses, settings.member().listeners().reusePort(), plaintext);
    }

    /// An operator could otherwise add a member with an `http` URL, which shows no certificate.
    /// Without an operator, such URLs stay usable while a cluster moves to TLS.
    private static boolean requiresTls(StoreSettings settings) {
        return settings.member().security().operatorIdentity().isPresent() && usesOnlyTls(settings);
    }

    static boolean usesOnlyTls(StoreSettings settings) {
        return listensWithTls(settings)
                && settings.member().urls().peer().stream()
                        .allMatch(RatisSettingsFactory::isSecure);
    }

    static boolean listensWithTls(StoreSettings settings) {
        return settings.member().urls().listenPeers().stream()
                .anyMatch(RatisSettingsFactory::isSecure);
    }

    static boolean isSecure(URI url) {
        return new SocketUrl(url).isSecure();
    }

    /// A Unix socket gets an address that nobody listens on.
    static Address address(URI url) {
        SocketUrl socket = new SocketUrl(url);
        if (socket.unixPath().isPresent()) {
            return new Address("localhost", 0);
        }
        return new Address(socket.host().isEmpty() ? "0.0.0.0" : socket.host(), socket.port());
    }

    /// @throws InvalidSettingsException when the files cannot be used
    static PeerTls tls(PortTlsSettings settings) {
        return tls(settings, false);
    }

    private static PeerTls tls(PortTlsSettings settings, boolean required) {
        try {
            return new PeerTls(
                    settings.keyManager(),
                    settings.trustManager(),
                    settings.parameters().protocols(),
                    settings.parameters().cipherSuites(),
                    required);
        } catch (IOException unusable) {
            throw new InvalidSettingsException(
                    "--peer-cert-file, --peer-key-file or --peer-trusted-ca-file: "
                            + unusable.getMessage());
        }
    }
}
