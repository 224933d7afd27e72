package io.leme.store.config.flag;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// All flags of the store, with etcd's names and defaults.
public enum Flag {
    CONFIG_FILE("config-file", "", "YAML file with all settings; other flags are ignored then."),
    NAME("name", "default", "Human-readable name of this member."),
    DATA_DIR("data-dir", "", "Data directory of this member (default: '${name}.etcd')."),
    WAL_DIR("wal-dir", "", "Directory of the Raft log (default: in the data directory)."),
    LISTEN_CLIENT_URLS(
            "listen-client-urls", "http://localhost:2379", "URLs to listen on for clients."),
    LISTEN_CLIENT_HTTP_URLS(
            "listen-client-http-urls",
            "",
            "URLs for HTTP only; those for clients then serve gRPC only."),
    ADVERTISE_CLIENT_URLS(
            "advertise-client-urls",
            "http://localhost:2379",
            "Client URLs published to the cluster."),
    LISTEN_PEER_URLS("listen-peer-urls", "http://localhost:2380", "URLs to listen on for peers."),
    INITIAL_ADVERTISE_PEER_URLS(
            "initial-advertise-peer-urls", "http://localhost:2380", "Peer URLs of this member."),
    INITIAL_CLUSTER("initial-cluster", "", "Initial members, as name=URL,... (default: this one)."),
    INITIAL_CLUSTER_STATE("initial-cluster-state", "new", "'new' or 'existing'."),
    INITIAL_CLUSTER_TOKEN(
            "initial-cluster-token", "etcd-cluster", "Token that identifies the cluster."),
    FORCE_NEW_CLUSTER(
            "force-new-cluster",
            "false",
            "Make this member, with its data, the only one of its cluster.",
            Shape.SWITCH),
    DISCOVERY_SRV("discovery-srv", "", "Domain whose SRV records name the initial members."),
    DISCOVERY_SRV_NAME("discovery-srv-name", "", "Suffix of the service in these records."),
    DISCOVERY_ENDPOINTS("discovery-endpoints", "", "Endpoints of a v3 discovery service."),
    DISCOVERY_TOKEN("discovery-token", "", "Token of the cluster in that service."),
    DISCOVERY_CACERT("discovery-cacert", "", "CA of that service."),
    DISCOVERY_CERT("discovery-cert", "", "Client certificate for that service."),
    DISCOVERY_KEY("discovery-key", "", "Private key for that service."),
    DISCOVERY_USER("discovery-user", "", "User of that service, as name or name:password."),
    DISCOVERY_PASSWORD("discovery-password", "", "Password of that user."),
    DISCOVERY_INSECURE_TRANSPORT(
            "discovery-insecure-transport",
            "true",
            "Use no TLS for endpoints without a scheme.",
            Shape.SWITCH),
    DISCOVERY_INSECURE_SKIP_TLS_VERIFY(
            "discovery-insecure-skip-tls-verify",
            "false",
            "Accept every certificate of that service.",
            Shape.SWITCH),
    DISCOVERY_DIAL_TIMEOUT("discovery-dial-timeout", "2s", "Time to wait for a connection."),
    DISCOVERY_REQUEST_TIMEOUT("discovery-request-timeout", "5s", "Time to wait for a response."),
    DISCOVERY("discovery", "", "URL of the cluster in a v2 discovery service."),
    DISCOVERY_PROXY("discovery-proxy", "", "HTTP proxy for that service."),
    HEARTBEAT_INTERVAL("heartbeat-interval", "100", "Milliseconds between heartbeats."),
    ELECTION_TIMEOUT("election-timeout", "1000", "Milliseconds until an election starts."),
    MAX_TXN_OPS("max-txn-ops", "128", "Maximum number of operations in a transaction."),
    MAX_REQUEST_BYTES(
            "max-request-bytes",
            "1572864",
            "Maximum size of a request in bytes. Limited by the heap to 8 to 128 MiB."),
    CERT_FILE("cert-file", "", "Certificate of the client port."),
    KEY_FILE("key-file", "", "Private key of the client port."),
    TRUSTED_CA_FILE("trusted-ca-file", "", "CA of client certificates."),
    CLIENT_CERT_AUTH("client-cert-auth", "false", "Require client certificates.", Shape.SWITCH),
    AUTO_TLS("auto-tls", "false", "Generate a certificate for the client port.", Shape.SWITCH),
    PEER_CERT_FILE("peer-cert-file", "", "Certificate of the peer port."),
    PEER_KEY_FILE("peer-key-file", "", "Private key of the peer port."),
    PEER_CLIENT_CERT_FILE(
            "peer-client-cert-file",
            "",
            "Certificate for connections to peers (default: --peer-cert-file)."),
    PEER_CLIENT_KEY_FILE("peer-client-key-file", "", "Private key for connections to peers."),
    PEER_TRUSTED_CA_FILE("peer-trusted-ca-file", "", "CA of peer certificates."),
    PEER_CLIENT_CERT_AUTH(
            "peer-client-cert-auth", "false", "Require peer certificates.", Shape.SWITCH),
    PEER_AUTO_TLS(
            "peer-auto-tls",
            "false",
            "Generate a certificate for the peer port, and verify none.",
            Shape.SWITCH),
    SELF_SIGNED_CERT_VALIDITY(
            "self-signed-cert-validity", "1", "Years for which a generated certificate is valid."),
    CLIENT_CRL_FILE("client-crl-file", "", "Revocation list for client certificates."),
    CLIENT_CERT_ALLOWED_CN(
            "client-cert-allowed-cn", "", "Common names, of which client certificates need one."),
    CLIENT_CERT_ALLOWED_HOSTNAME(
            "client-cert-allowed-hostname",
            "",
            "Host names, of which client certificates need one."),
    PEER_CRL_FILE("peer-crl-file", "", "Revocation list for peer certificates."),
    PEER_CERT_ALLOWED_CN(
            "peer-cert-allowed-cn", "", "Common names, of which peer certificates need one."),
    PEER_CERT_ALLOWED_HOSTNAME(
            "peer-cert-allowed-hostname", "", "Host names, of which peer certificates need one."),
    CIPHER_SUITES("cipher-suites", "", "Cipher suites of TLS 1.2, separated by commas."),
    TLS_MIN_VERSION("tls-min-version", "TLS1.2", "Minimum version of TLS: TLS1.2 or TLS1.3."),
    TLS_MAX_VERSION("tls-max-version", "", "Maximum version of TLS: TLS1.2 or TLS1.3."),
    LISTEN_METRICS_URLS("listen-metrics-urls", "", "URLs for metrics and health."),
    SOCKET_REUSE_PORT(
            "socket-reuse-port", "false", "Set SO_REUSEPORT on listening sockets.", Shape.SWITCH),
    SOCKET_REUSE_ADDRESS(
            "socket-reuse-address",
            "false",
            "No effect: listening sockets always have SO_REUSEADDR.",
            Shape.SWITCH),
    CORS("cors", "*", "Origins from which browsers may send requests."),
    HOST_WHITELIST("host-whitelist", "*", "Host names that HTTP requests without TLS may name."),
    SNAPSHOT_COUNT("snapshot-count", "10000", "Log entries between two flushes of the state."),
    SNAPSHOT_CATCHUP_ENTRIES(
            "snapshot-catchup-entries", "5000", "Log entries kept for members that fell behind."),
    UNSAFE_NO_FSYNC(
            "unsafe-no-fsync",
            "false",
            "Acknowledge writes that are not on disk yet. For tests only.",
            Shape.SWITCH),
    MAX_CONCURRENT_STREAMS(
            "max-concurrent-streams",
            "4294967295",
            "Maximum number of concurrent calls per connection."),
    GRPC_KEEPALIVE_MIN_TIME(
            "grpc-keepalive-min-time", "5s", "Minimum time between pings of a client."),
    GRPC_KEEPALIVE_INTERVAL(
            "grpc-keepalive-interval", "2h", "Idle time after which a client is pinged."),
    GRPC_KEEPALIVE_TIMEOUT(
            "grpc-keepalive-timeout", "20s", "Time to wait for the response to a ping."),
    STRICT_RECONFIG_CHECK(
            "strict-reconfig-check",
            "true",
            "Refuse member changes that would endanger the quorum.",
            Shape.SWITCH),
    MAX_LEARNERS("max-learners", "1", "Maximum number of learners."),
    ENABLE_GRPC_GATEWAY(
            "enable-grpc-gateway", "true", "Serve RPCs as JSON under /v3/.", Shape.SWITCH),
    QUOTA_BACKEND_BYTES(
            "quota-backend-bytes", "0", "Maximum size of the state in bytes; 0 is no limit."),
    AUTO_DISARM(
            "auto-disarm",
            "false",
            "Disarm the alarm NOSPACE when there is space again.",
            Shape.SWITCH),
    INITIAL_CORRUPT_CHECK(
            "initial-corrupt-check",
            "false",
            "Do not start if the keys differ from those of another member.",
            Shape.SWITCH),
    CORRUPT_CHECK_TIME(
            "corrupt-check-time",
            "0s",
            "Time between comparisons of the members' keys; 0 is none."),
    COMPACT_HASH_CHECK_ENABLED(
            "compact-hash-check-enabled",
            "false",
            "Compare the members' keys after compactions.",
            Shape.SWITCH),
    COMPACT_HASH_CHECK_TIME("compact-hash-check-time", "1m", "Time between these comparisons."),
    FEATURE_GATES(
            "feature-gates",
            "",
            "'InitialCorruptCheck=true', 'CompactHashCheck=true'; others are ignored."),
    MAX_STORAGE_FORMAT(
            "max-storage-format",
            "0",
            "Highest format of the state that this member agrees to; 0 is the latest."),
    AUTO_COMPACTION_MODE("auto-compaction-mode", "periodic", "'periodic' or 'revision'."),
    AUTO_COMPACTION_RETENTION(
            "auto-compaction-retention",
            "0",
            "History to keep: hours, a duration or revisions; 0 keeps all."),
    AUTH_TOKEN(
            "auth-token",
            "simple",
            "'simple', or 'jwt,pub-key=FILE,priv-key=FILE,sign-method=RS256,ttl=5m'."),
    BCRYPT_COST("bcrypt-cost", "10", "Cost of password hashes, 4 to 31."),
    AUTH_TOKEN_TTL("auth-token-ttl", "300", "Seconds until an unused token expires."),
    WATCH_PROGRESS_NOTIFY_INTERVAL(
            "watch-progress-notify-interval", "10m", "Time between progress notifications."),
    WARNING_UNARY_REQUEST_DURATION(
            "warning-unary-request-duration", "300ms", "Log calls that take longer."),
    METRICS("metrics", "basic", "'basic', or 'extensive' with latency histograms of calls."),
    LOG_LEVEL(
            "log-level", "info", "debug, info, warn or error; dpanic, panic and fatal are error."),
    LOG_FORMAT("log-format", "console", "'console' (text) or 'json'."),
    LOG_OUTPUTS("log-outputs", "default", "stderr, stdout, systemd/journal, or files."),
    ENABLE_LOG_ROTATION(
            "enable-log-rotation", "false", "Rotate the files of the log.", Shape.SWITCH),
    LOG_ROTATION_CONFIG_JSON(
            "log-rotation-config-json",
            "{\"maxsize\": 100, \"maxage\": 0, \"maxbackups\": 0, \"localtime\": false,"
                    + " \"compress\": false}",
            "Megabytes of a file, and days and number of backups; 0 keeps all."),
    ENABLE_DISTRIBUTED_TRACING(
            "enable-distributed-tracing",
            "false",
            "Send traces of calls to a collector, as OTLP over gRPC.",
            Shape.SWITCH),
    DISTRIBUTED_TRACING_ADDRESS(
            "distributed-tracing-address", "localhost:4317", "The collector, as host:port."),
    DISTRIBUTED_TRACING_SERVICE_NAME(
            "distributed-tracing-service-name", "etcd", "Name of the service in traces."),
    DISTRIBUTED_TRACING_INSTANCE_ID(
            "distributed-tracing-instance-id", "", "Id of this member in traces (default: none)."),
    DISTRIBUTED_TRACING_SAMPLING_RATE(
            "distributed-tracing-sampling-rate",
            "0",
            "Sampled calls per million; calls that a client traces are always sent."),
    ARCHIVE_URL(
            "archive-url",
            "",
            "Archive every change to a folder, file:///PATH or s3://BUCKET/PREFIX."),
    ARCHIVE_RETENTION(
            "archive-retention", "7d", "How far back moments can be restored; 0 is for ever."),
    ARCHIVE_BASE_INTERVAL(
            "archive-base-interval", "6h", "Time between two copies of the state in the archive."),
    ARCHIVE_KEY_FILE("archive-key-file", "", "Keys that encrypt the archive."),
    WRITER_IDENTITY(
            "writer-identity", "", "Common name of the only client certificate that may write.");

    /// A switch needs no value. If it has one, it must follow after `=`, as in Go.
    enum Shape {
        VALUE,
        SWITCH
    }

    private static final String EXPERIMENTAL = "experimental-";
    private static final String VARIABLE_PREFIX = "ETCD_";

    private final String spelling;
    private final String defaultValue;
    private final String help;
    private final Shape shape;

    Flag(String spelling, String defaultValue, String help) {
        this(spelling, defaultValue, help, Shape.VALUE);
    }

    Flag(String spelling, String defaultValue, String help, Shape shape) {
        this.spelling = spelling;
        this.defaultValue = defaultValue;
        this.help = help;
        this.shape = shape;
    }

    public String spelling() {
        return spelling;
    }

    /// The value when the flag is not set.
    public String defaultValue() {
        return defaultValue;
    }

    String help() {
        return help;
    }

    boolean isSwitch() {
        return shape == Shape.SWITCH;
    }

    /// Finds a flag by its name without leading dashes, also with etcd's prefix `experimental-`.
    static Optional<Flag> of(String name) {
        String known = withoutPrefix(name);
        return Arrays.stream(values()).filter(flag -> flag.spelling.equals(known)).findFirst();
    }

    static String withoutPrefix(String name) {
        return name.startsWith(EXPERIMENTAL) ? name.substring(EXPERIMENTAL.length()) : name;
    }

    /// The name of the flag for an environment variable; empty unless that begins with `ETCD_`.
    static Optional<String> nameOf(String variable) {
        return Optional.of(variable)
                .filter(text -> text.startsWith(VARIABLE_PREFIX))
                .map(text -> text.substring(VARIABLE_PREFIX.length()))
                .map(text -> text.toLowerCase(Locale.ROOT).replace('_', '-'));
    }
}
