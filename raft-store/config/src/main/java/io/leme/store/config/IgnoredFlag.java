package io.leme.store.config;

import java.util.Arrays;
import java.util.Optional;

/// Flags of etcd that have no effect on this store. Their default values are accepted silently,
/// other values with a warning. A flag whose default is a boolean is a switch.
enum IgnoredFlag {
    INITIAL_ELECTION_TICK_ADVANCE("initial-election-tick-advance", "true"),
    PRE_VOTE("pre-vote", "true", "elections always start with a pre-vote"),
    MAX_WALS("max-wals", "5", "see --snapshot-catchup-entries"),
    MAX_SNAPSHOTS("max-snapshots", "5", "the live state is the snapshot"),
    BACKEND_BATCH_INTERVAL("backend-batch-interval", "0"),
    BACKEND_BATCH_LIMIT("backend-batch-limit", "0"),
    BBOLT_FREELIST("backend-bbolt-freelist-type", "map"),
    BOOTSTRAP_DEFRAG("bootstrap-defrag-threshold-megabytes", "0"),
    COMPACTION_BATCH_LIMIT("compaction-batch-limit", "1000"),
    COMPACTION_SLEEP_INTERVAL("compaction-sleep-interval", "10ms"),
    MEMORY_MLOCK("memory-mlock", "false", "the database is not memory-mapped"),
    RAFT_READ_TIMEOUT("raft-read-timeout", "5s"),
    RAFT_WRITE_TIMEOUT("raft-write-timeout", "5s"),
    DISCOVERY_KEEPALIVE_TIME("discovery-keepalive-time", "2s", "the service is polled"),
    DISCOVERY_KEEPALIVE_TIMEOUT("discovery-keepalive-timeout", "6s", "the service is polled"),
    DISCOVERY_FALLBACK("discovery-fallback", "exit", "there is no proxy"),
    ENABLE_V2("enable-v2", "false", "there is no v2 API, as in etcd 3.6"),
    V2_DEPRECATION("v2-deprecation", "write-only", "there is no v2 API, as in etcd 3.6"),
    PROXY("proxy", "off", "there is no proxy, as in etcd 3.6"),
    CLIENT_CERT_FILE("client-cert-file", "", "a member does not connect to its own client port"),
    CLIENT_KEY_FILE("client-key-file", "", "a member does not connect to its own client port"),
    PEER_SKIP_SAN(
            "peer-skip-client-san-verification",
            "false",
            "the address of a peer is never compared with its certificate"),
    LOGGER("logger", "zap"),
    LOG_PACKAGE_LEVELS("log-package-levels", "", "--log-level applies to all packages"),
    DEBUG("debug", "false", "use --log-level=debug"),
    ENABLE_PPROF("enable-pprof", "false", "pprof is part of Go"),
    WARNING_APPLY_DURATION("warning-apply-duration", "100ms"),
    DOWNGRADE_CHECK_TIME("downgrade-check-time", "5s"),
    LEASE_CHECKPOINT("enable-lease-checkpoint", "false"),
    LEASE_CHECKPOINT_PERSIST("enable-lease-checkpoint-persist", "false"),
    SHARED_BUFFER("txn-mode-write-with-shared-buffer", "true"),
    STOP_ON_DEFRAG("stop-grpc-service-on-defrag", "false"),
    SET_MEMBER_LOCALADDR("set-member-localaddr", "false"),
    CLUSTER_ACTIVE_SIZE("cluster-active-size"),
    CLUSTER_REMOVE_DELAY("cluster-remove-delay"),
    CLUSTER_SYNC_INTERVAL("cluster-sync-interval"),
    CONFIG("config"),
    FORCE("force"),
    MAX_RESULT_BUFFER("max-result-buffer"),
    MAX_RETRY_ATTEMPTS("max-retry-attempts"),
    PEER_HEARTBEAT_INTERVAL("peer-heartbeat-interval"),
    PEER_ELECTION_TIMEOUT("peer-election-timeout"),
    RETRY_INTERVAL("retry-interval"),
    SNAPSHOT("snapshot"),
    V("v"),
    VV("vv"),
    TEST_COVERPROFILE("test.coverprofile"),
    TEST_OUTPUTDIR("test.outputdir");

    private final String spelling;
    private final String defaultValue;
    private final String reason;

    /// A flag that etcd ignores too, and reads as a switch.
    IgnoredFlag(String spelling) {
        this(spelling, "false", "etcd ignores it too");
    }

    IgnoredFlag(String spelling, String defaultValue) {
        this(spelling, defaultValue, "");
    }

    IgnoredFlag(String spelling, String defaultValue, String reason) {
        this.spelling = spelling;
        this.defaultValue = defaultValue;
        this.reason = reason;
    }

    boolean isSwitch() {
        return defaultValue.equals("true") || defaultValue.equals("false");
    }

    String spelling() {
        return spelling;
    }

    /// An explanation, or empty.
    String reason() {
        return reason;
    }

    /// Empty for the default, however it is spelt.
    Optional<String> warning(String value) {
        if (value.isBlank() || meaning(value).equals(meaning(defaultValue))) {
            return Optional.empty();
        }
        return Optional.of(
                "--%s=%s has no effect%s"
                        .formatted(spelling, value, reason.isEmpty() ? "" : ": " + reason));
    }

    private String meaning(String value) {
        Optional<?> parsed = isSwitch() ? GoSyntax.bool(value) : GoSyntax.duration(value);
        return parsed.map(Object::toString).orElse(value.strip());
    }

    /// Finds a flag by its name without leading dashes, also with etcd's prefix `experimental-`.
    static Optional<IgnoredFlag> of(String name) {
        String known = name.replaceFirst("^experimental-", "");
        return Arrays.stream(values()).filter(flag -> flag.spelling.equals(known)).findFirst();
    }
}
