package io.leme.store.config;

import java.util.Arrays;
import java.util.Optional;

/// Flags of etcd that this store does not support. Their default values are accepted silently.
/// Other values cause a warning if they can be ignored safely, and an error if a user may depend on
/// their effect.
enum UnsupportedFlag {
    INITIAL_ELECTION_TICK_ADVANCE("initial-election-tick-advance", "true", Treatment.WARN),
    PRE_VOTE("pre-vote", "true", Treatment.WARN, "elections always start with a pre-vote"),
    MAX_WALS("max-wals", "5", Treatment.WARN, "see --snapshot-catchup-entries"),
    MAX_SNAPSHOTS("max-snapshots", "5", Treatment.WARN, "the live state is the snapshot"),
    BACKEND_BATCH_INTERVAL("backend-batch-interval", "0", Treatment.WARN),
    BACKEND_BATCH_LIMIT("backend-batch-limit", "0", Treatment.WARN),
    BBOLT_FREELIST("backend-bbolt-freelist-type", "map", Treatment.WARN),
    BOOTSTRAP_DEFRAG("bootstrap-defrag-threshold-megabytes", "0", Treatment.WARN),
    COMPACTION_BATCH_LIMIT("compaction-batch-limit", "1000", Treatment.WARN),
    COMPACTION_SLEEP_INTERVAL("compaction-sleep-interval", "10ms", Treatment.WARN),
    MEMORY_MLOCK(
            "memory-mlock",
            "false",
            Switch.YES,
            Treatment.WARN,
            "the database is not memory-mapped"),
    RAFT_READ_TIMEOUT("raft-read-timeout", "5s", Treatment.WARN),
    RAFT_WRITE_TIMEOUT("raft-write-timeout", "5s", Treatment.WARN),
    DISCOVERY("discovery", "", Treatment.REFUSE, Discovery.NONE),
    DISCOVERY_TOKEN("discovery-token", "", Treatment.REFUSE, Discovery.NONE),
    DISCOVERY_ENDPOINTS("discovery-endpoints", "", Treatment.REFUSE, Discovery.NONE),
    DISCOVERY_SRV("discovery-srv", "", Treatment.REFUSE, Discovery.NONE),
    DISCOVERY_SRV_NAME("discovery-srv-name", "", Treatment.REFUSE, Discovery.NONE),
    DISCOVERY_CACERT("discovery-cacert", "", Treatment.WARN, Discovery.NONE),
    DISCOVERY_CERT("discovery-cert", "", Treatment.WARN, Discovery.NONE),
    DISCOVERY_KEY("discovery-key", "", Treatment.WARN, Discovery.NONE),
    DISCOVERY_USER("discovery-user", "", Treatment.WARN, Discovery.NONE),
    DISCOVERY_PASSWORD("discovery-password", "", Treatment.WARN, Discovery.NONE),
    DISCOVERY_INSECURE_TRANSPORT(
            "discovery-insecure-transport", "true", Switch.YES, Treatment.WARN, Discovery.NONE),
    DISCOVERY_INSECURE_SKIP_TLS_VERIFY(
            "discovery-insecure-skip-tls-verify",
            "false",
            Switch.YES,
            Treatment.WARN,
            Discovery.NONE),
    DISCOVERY_DIAL_TIMEOUT("discovery-dial-timeout", "2s", Treatment.WARN, Discovery.NONE),
    DISCOVERY_REQUEST_TIMEOUT("discovery-request-timeout", "5s", Treatment.WARN, Discovery.NONE),
    DISCOVERY_KEEPALIVE_TIME("discovery-keepalive-time", "2s", Treatment.WARN, Discovery.NONE),
    DISCOVERY_KEEPALIVE_TIMEOUT(
            "discovery-keepalive-timeout", "6s", Treatment.WARN, Discovery.NONE),
    DISCOVERY_FALLBACK("discovery-fallback", "exit", Treatment.WARN),
    DISCOVERY_PROXY("discovery-proxy", "", Treatment.WARN),
    ENABLE_V2("enable-v2", "false", Switch.YES, Treatment.REFUSE, "there is no v2 API"),
    V2_DEPRECATION("v2-deprecation", "write-only", Treatment.WARN, "there is no v2 API"),
    PROXY("proxy", "off", Treatment.REFUSE, "there is no proxy"),
    CLIENT_CERT_FILE("client-cert-file", "", Treatment.WARN),
    CLIENT_KEY_FILE("client-key-file", "", Treatment.WARN),
    AUTO_TLS("auto-tls", "false", Switch.YES, Treatment.REFUSE, "certificates are not generated"),
    PEER_AUTO_TLS(
            "peer-auto-tls",
            "false",
            Switch.YES,
            Treatment.REFUSE,
            "certificates are not generated"),
    PEER_SKIP_SAN(
            "peer-skip-client-san-verification",
            "false",
            Switch.YES,
            Treatment.WARN,
            "the address of a peer is never compared with its certificate"),
    SELF_SIGNED_CERT_VALIDITY("self-signed-cert-validity", "1", Treatment.WARN),
    LOGGER("logger", "zap", Treatment.WARN),
    LOG_OUTPUTS("log-outputs", "default", Treatment.WARN, "the log goes to standard error"),
    LOG_PACKAGE_LEVELS(
            "log-package-levels", "", Treatment.WARN, "--log-level applies to all packages"),
    DEBUG("debug", "false", Switch.YES, Treatment.WARN, "use --log-level=debug"),
    ENABLE_LOG_ROTATION(
            "enable-log-rotation",
            "false",
            Switch.YES,
            Treatment.REFUSE,
            "the log goes to standard error"),
    LOG_ROTATION("log-rotation-config-json", "", Treatment.WARN, "the log is not rotated"),
    ENABLE_PPROF("enable-pprof", "false", Switch.YES, Treatment.WARN, "pprof is part of Go"),
    WARNING_APPLY_DURATION("warning-apply-duration", "100ms", Treatment.WARN),
    CORRUPT_CHECK_TIME("corrupt-check-time", "0s", Treatment.WARN, "compare HashKV of members"),
    COMPACT_HASH_CHECK_TIME("compact-hash-check-time", "1m", Treatment.WARN),
    COMPACT_HASH_CHECK(
            "compact-hash-check-enabled",
            "false",
            Switch.YES,
            Treatment.WARN,
            "compare HashKV of members"),
    INITIAL_CORRUPT_CHECK(
            "initial-corrupt-check",
            "false",
            Switch.YES,
            Treatment.WARN,
            "every read verifies the checksum of its block"),
    DOWNGRADE_CHECK_TIME("downgrade-check-time", "5s", Treatment.WARN),
    FEATURE_GATES("feature-gates", "", Treatment.WARN, "there are no feature gates"),
    LEASE_CHECKPOINT("enable-lease-checkpoint", "false", Switch.YES, Treatment.WARN),
    LEASE_CHECKPOINT_PERSIST(
            "enable-lease-checkpoint-persist", "false", Switch.YES, Treatment.WARN),
    SHARED_BUFFER("txn-mode-write-with-shared-buffer", "true", Switch.YES, Treatment.WARN),
    STOP_ON_DEFRAG("stop-grpc-service-on-defrag", "false", Switch.YES, Treatment.WARN),
    SET_MEMBER_LOCALADDR("set-member-localaddr", "false", Switch.YES, Treatment.WARN);

    /// The reaction to a value that is not the default.
    enum Treatment {
        WARN,
        REFUSE
    }

    /// The reason for all discovery flags.
    private static final class Discovery {
        private static final String NONE = "name the members in --initial-cluster";

        private Discovery() {}
    }

    private enum Switch {
        YES,
        NO
    }

    private static final String EXPERIMENTAL = "experimental-";

    private final String spelling;
    private final String ignored;
    private final Switch standsAlone;
    private final Treatment treatment;
    private final String reason;

    UnsupportedFlag(String spelling, String ignored, Treatment treatment) {
        this(spelling, ignored, Switch.NO, treatment, "");
    }

    UnsupportedFlag(String spelling, String ignored, Treatment treatment, String reason) {
        this(spelling, ignored, Switch.NO, treatment, reason);
    }

    UnsupportedFlag(String spelling, String ignored, Switch standsAlone, Treatment treatment) {
        this(spelling, ignored, standsAlone, treatment, "");
    }

    UnsupportedFlag(
            String spelling,
            String ignored,
            Switch standsAlone,
            Treatment treatment,
            String reason) {
        this.spelling = spelling;
        this.ignored = ignored;
        this.standsAlone = standsAlone;
        this.treatment = treatment;
        this.reason = reason;
    }

    boolean isSwitch() {
        return standsAlone == Switch.YES;
    }

    String spelling() {
        return spelling;
    }

    Treatment treatment() {
        return treatment;
    }

    /// An explanation, or empty.
    String reason() {
        return reason;
    }

    /// True for values that match the behaviour of this store.
    boolean hasNoEffect(String value) {
        return value.isEmpty() || value.equals(ignored);
    }

    /// The text of the warning or the error.
    String text(String value) {
        String what =
                switch (treatment) {
                    case WARN -> " has no effect";
                    case REFUSE -> " is not supported";
                };
        return "--" + spelling + "=" + value + what + (reason.isEmpty() ? "" : ": " + reason);
    }

    /// Finds a flag by its name without leading dashes, also with etcd's prefix `experimental-`.
    static Optional<UnsupportedFlag> of(String name) {
        String known = name.startsWith(EXPERIMENTAL) ? name.substring(EXPERIMENTAL.length()) : name;
        return Arrays.stream(values()).filter(flag -> flag.spelling.equals(known)).findFirst();
    }

    /// Finds a flag by its environment variable.
    static Optional<UnsupportedFlag> ofVariable(String variable) {
        return of(Flag.nameOf(variable));
    }
}
