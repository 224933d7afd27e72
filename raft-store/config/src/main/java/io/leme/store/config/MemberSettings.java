package io.leme.store.config;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// Settings of this member alone.
///
/// `watchProgressInterval` is at least 100 ms. If `writerIdentity` is set, only clients whose
/// certificate has this common name may write. Without `fsync`, writes are acknowledged before they
/// are on disk. `walDirectory` has the Raft log, if that is not in the data directory. With
/// `forceNewCluster` the member becomes the only one of its cluster, and adds `revisionBump` to its
/// revision if that is given.
public record MemberSettings(
        long id,
        String name,
        Path dataDirectory,
        Optional<Path> walDirectory,
        boolean forceNewCluster,
        OptionalLong revisionBump,
        Urls urls,
        Listeners listeners,
        Security security,
        Duration watchProgressInterval,
        Telemetry telemetry,
        LogRetention retention,
        boolean fsync,
        Connections connections,
        Authentication authentication,
        Maintenance maintenance,
        Optional<ArchiveSettings> archive,
        Optional<FollowSettings> follow,
        Reconfiguration reconfiguration) {
    MemberSettings withId(long other) {
        return with(other, urls);
    }

    MemberSettings withPeerUrls(List<URI> peer) {
        return with(
                id,
                new Urls(
                        urls.listenClient,
                        urls.listenClientHttp,
                        urls.listenMetrics,
                        urls.advertiseClient,
                        urls.listenPeers,
                        peer));
    }

    private MemberSettings with(long newId, Urls newUrls) {
        return new MemberSettings(
                newId,
                name,
                dataDirectory,
                walDirectory,
                forceNewCluster,
                revisionBump,
                newUrls,
                listeners,
                security,
                watchProgressInterval,
                telemetry,
                retention,
                fsync,
                connections,
                authentication,
                maintenance,
                archive,
                follow,
                reconfiguration);
    }

    /// Limits for changes of members: whether to refuse changes that would endanger the quorum, and
    /// the maximum number of learners. With `oddVoters`, learners get a vote when they have caught
    /// up, as far as the number of voters stays odd.
    public record Reconfiguration(boolean strict, int maxLearners, boolean oddVoters) {}

    /// The addresses on which this member listens, and those that others use. [SocketUrl] tells the
    /// socket of each, and whether it has TLS. No list has a URL twice.
    ///
    /// @param listenClientHttp if there are any, they serve HTTP, and `listenClient` gRPC only
    /// @param peer the advertised peer URLs
    public record Urls(
            List<URI> listenClient,
            List<URI> listenClientHttp,
            List<URI> listenMetrics,
            List<URI> advertiseClient,
            List<URI> listenPeers,
            List<URI> peer) {
        public Urls {
            listenClient = List.copyOf(listenClient);
            listenClientHttp = List.copyOf(listenClientHttp);
            listenMetrics = List.copyOf(listenMetrics);
            advertiseClient = List.copyOf(advertiseClient);
            listenPeers = List.copyOf(listenPeers);
            peer = List.copyOf(peer);
        }
    }

    /// Options of the listening sockets, and limits for HTTP requests.
    ///
    /// @param corsOrigins the origins from which browsers may send requests; `*` is all
    /// @param allowedHosts the host names that requests without TLS may name; `*` is all, and none
    ///   are those of this member
    public record Listeners(boolean reusePort, Set<String> corsOrigins, Set<String> allowedHosts) {
        public Listeners {
            corsOrigins = Set.copyOf(corsOrigins);
            allowedHosts = Set.copyOf(allowedHosts);
        }
    }

    /// Authentication of connections. With `certificatesNameUsers`, the common name of a client's
    /// certificate is its user, unless the request has a token.
    ///
    /// @param operatorIdentity the common name that may maintain a store that has a sole writer
    public record Security(
            Optional<PortTlsSettings> client,
            Optional<PortTlsSettings> peer,
            Optional<String> writerIdentity,
            Optional<String> operatorIdentity,
            boolean certificatesNameUsers) {}

    /// How much of the log is kept: the number of entries between two flushes of the state, and the
    /// number of entries that remain after the last one.
    public record LogRetention(int snapshotCount, int catchUpEntries) {}

    /// Limits of client connections. If `pingAfter` or `pingTimeout` is 0, both have gRPC's
    /// defaults, as in etcd.
    ///
    /// @param maxStreams the most concurrent calls
    /// @param shortestPing connections of clients that ping more often are closed
    /// @param pingAfter the time without traffic after which the server pings a client
    /// @param pingTimeout the longest wait for the response to a ping
    /// @param jsonGateway whether RPCs are also served as JSON
    /// @param slowCall the duration from which on a call is logged as slow
    public record Connections(
            int maxStreams,
            Duration shortestPing,
            Duration pingAfter,
            Duration pingTimeout,
            boolean jsonGateway,
            Duration slowCall) {}

    /// Settings for users: the bcrypt cost of passwords, the idle time after which a simple token
    /// expires, and the kind of tokens.
    public record Authentication(int bcryptCost, Duration tokenTtl, AuthTokenSettings tokens) {}

    /// Limits for the state. `quotaBytes` is negative without a quota; with `autoDisarm` the
    /// NOSPACE alarm is disarmed when there is space again. `maxFormat` is the highest format of
    /// the state that the member agrees to. `scrubInterval` and `maxRepairs`, which are those of a
    /// day, are zero if they are switched off.
    public record Maintenance(
            long quotaBytes,
            AutoCompaction compaction,
            boolean autoDisarm,
            int maxFormat,
            HashChecks hashChecks,
            Duration scrubInterval,
            int maxRepairs) {}

    /// How often the leader compares the keys of all members: at the current revision, and at that
    /// of the last compaction. Empty is never.
    ///
    /// @param initial whether this member compares its keys with the others at its start
    /// @param onlyAfterWrites whether the current revision is compared only if it has changed
    public record HashChecks(
            boolean initial,
            Optional<Duration> current,
            boolean onlyAfterWrites,
            Optional<Duration> compaction) {}

    /// Logging, metrics and tracing.
    ///
    /// @param measuresCalls whether metrics have a histogram of the duration of every RPC
    public record Telemetry(
            LogLevel logLevel,
            LogFormat logFormat,
            LogOutputs logOutputs,
            boolean measuresCalls,
            Optional<Tracing> tracing) {}

    /// The collector of traces.
    ///
    /// @param address host and port of the collector
    /// @param samplesPerMillion how many of a million calls without a client trace are sampled
    public record Tracing(
            String address,
            String serviceName,
            Optional<String> instanceId,
            int samplesPerMillion) {}

    /// The format of the log.
    public enum LogFormat {
        TEXT,
        JSON
    }

    /// The least severe level that is logged.
    public enum LogLevel {
        DEBUG,
        INFO,
        WARN,
        ERROR
    }
}
