package io.leme.store.config;

import io.leme.store.config.MemberSettings.Authentication;
import io.leme.store.config.MemberSettings.HashChecks;
import io.leme.store.config.MemberSettings.Maintenance;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Parses the flags for the quota, the format, automatic compaction, checks of hashes and
/// authentication.
record MaintenanceFlags(FlagValues values) {
    private static final long NO_QUOTA = -1;

    /// A hundred years, which still fit a long as nanoseconds.
    private static final long MOST_HOURS = 100 * 365 * 24;

    /// A shorter one would keep a processor busy with compactions.
    private static final Duration SHORTEST_RETENTION = Duration.ofMillis(100);

    private static final String INITIAL_GATE = "InitialCorruptCheck";
    private static final String COMPACTION_GATE = "CompactHashCheck";

    /// The default of both gates, which are alpha in etcd.
    private static final String ALL_ALPHA = "AllAlpha";

    /// etcd's default quota is 2 GiB, because its database is one memory-mapped file. This store
    /// does not become slower with its size, so it has no quota by default.
    Maintenance maintenance() {
        long quota = values.number("--quota-backend-bytes");
        int format = values.natural("--max-storage-format");
        return new Maintenance(
                quota > 0 ? quota : NO_QUOTA,
                compaction(),
                values.isOn("--auto-disarm"),
                format > 0 ? format : Integer.MAX_VALUE,
                hashChecks(),
                values.duration("--scrub-interval"),
                values.natural("--max-repairs"));
    }

    private HashChecks hashChecks() {
        Map<String, Boolean> gates = gates();
        boolean all = gates.getOrDefault(ALL_ALPHA, false);
        boolean byGate = gates.getOrDefault(COMPACTION_GATE, all);
        boolean byFlag = values.isOn("--compact-hash-check-enabled");
        return new HashChecks(
                values.isOn("--initial-corrupt-check") || gates.getOrDefault(INITIAL_GATE, all),
                Optional.of(values.duration("--corrupt-check-time")).filter(Duration::isPositive),
                values.given("--corrupt-check-time").isEmpty(),
                Optional.of(values.durationOrDefault("--compact-hash-check-time"))
                        .filter(_ -> byGate || byFlag));
    }

    /// Warns of all other gates, and of values that are no booleans.
    private Map<String, Boolean> gates() {
        Map<String, Boolean> gates = new HashMap<>();
        for (String gate : values.list("--feature-gates")) {
            String[] parts = gate.split("=", 2);
            String name = parts[0].strip();
            Optional<Boolean> value =
                    parts.length == 2
                                    && Set.of(INITIAL_GATE, COMPACTION_GATE, ALL_ALPHA)
                                            .contains(name)
                            ? GoSyntax.bool(parts[1].strip())
                            : Optional.empty();
            value.ifPresentOrElse(
                    on -> gates.put(name, on),
                    () -> values.warn("--feature-gates=" + gate + " has no effect"));
        }
        return gates;
    }

    /// Costs outside of bcrypt's range are replaced by the default, as in etcd.
    Authentication authentication() {
        int cost = values.natural("--bcrypt-cost");
        boolean fits = cost >= 4 && cost <= 31;
        return new Authentication(
                fits ? cost : Integer.parseInt(values.defaultOf("--bcrypt-cost")),
                Duration.ofSeconds(values.naturalOrDefault("--auth-token-ttl")),
                new AuthTokenFlag(values).tokens());
    }

    private AutoCompaction compaction() {
        String mode = values.text("--auto-compaction-mode");
        if (mode.equals("revision")) {
            long revisions = count().orElseGet(this::durationAsRevisions);
            return revisions == 0
                    ? new AutoCompaction.Off()
                    : new AutoCompaction.ByRevision(revisions);
        }
        if (!mode.equals("periodic")) {
            values.problem("--auto-compaction-mode", "is neither 'periodic' nor 'revision'");
        }
        Duration retention =
                count().map(hours -> Duration.ofHours(Math.min(hours, MOST_HOURS)))
                        .orElseGet(() -> values.duration("--auto-compaction-retention"));
        return retention.isZero()
                ? new AutoCompaction.Off()
                : new AutoCompaction.Periodic(
                        Collections.max(List.of(retention, SHORTEST_RETENTION)));
    }

    /// The retention if it has no unit. Unlike other numbers of flags, it is always decimal.
    private Optional<Long> count() {
        return Optional.of(values.text("--auto-compaction-retention"))
                .filter(text -> text.matches("\\+?\\d{1,18}"))
                .map(Long::parseLong);
    }

    /// etcd takes the nanoseconds of a duration for a number of revisions.
    private long durationAsRevisions() {
        long revisions = values.duration("--auto-compaction-retention").toNanos();
        if (revisions > 0) {
            values.warn(
                    "--auto-compaction-retention",
                    "keeps " + revisions + " revisions, because the mode is 'revision'");
        }
        return revisions;
    }

    /// Parses `--auth-token`: `simple`, `jwt` with options, or nothing.
    record AuthTokenFlag(FlagValues values) {
        private static final String USUAL_TTL = "5m";

        AuthTokenSettings tokens() {
            List<String> words = FlagValues.words(values.exact("--auth-token"));
            if (words.isEmpty()) {
                values.warn("--auth-token is empty: nobody can log in with a password");
                return new AuthTokenSettings.None();
            }
            return switch (words.getFirst()) {
                case "simple" -> new AuthTokenSettings.Simple();
                case "jwt" -> signed(options(words.subList(1, words.size())));
                default -> {
                    values.problem(
                            "--auth-token: '" + words.getFirst() + "' is neither simple nor jwt");
                    yield new AuthTokenSettings.Simple();
                }
            };
        }

        /// Unknown options and empty ones have no effect, as in etcd.
        private Map<String, String> options(List<String> words) {
            Map<String, String> options = new HashMap<>();
            for (String word : words) {
                String[] parts = word.split("=", 2);
                if (parts.length == 1) {
                    values.problem("--auth-token: '" + word + "' is not name=value");
                } else if (!List.of("pub-key", "priv-key", "sign-method", "ttl")
                        .contains(parts[0])) {
                    values.warn("--auth-token: '" + parts[0] + "' is not a jwt option");
                } else if (!parts[1].isEmpty()) {
                    options.put(parts[0], parts[1]);
                }
            }
            return options;
        }

        private AuthTokenSettings signed(Map<String, String> options) {
            String method = options.getOrDefault("sign-method", "");
            if (method.isEmpty()) {
                values.problem("--auth-token: jwt needs a sign-method");
            }
            Optional<Duration> ttl = GoSyntax.duration(options.getOrDefault("ttl", USUAL_TTL));
            if (ttl.isEmpty()) {
                values.problem("--auth-token: the ttl of jwt is not a duration such as 5m");
            } else if (!ttl.get().isPositive()) {
                values.warn(
                        "--auth-token: with this ttl, tokens have expired when they are issued");
            }
            return new AuthTokenSettings.Signed(
                    Optional.ofNullable(options.get("pub-key")).map(Path::of),
                    Optional.ofNullable(options.get("priv-key")).map(Path::of),
                    method,
                    ttl.orElse(Duration.ZERO));
        }
    }
}
