package io.leme.store.config;

import io.leme.store.config.MemberSettings.Authentication;
import io.leme.store.config.MemberSettings.HashChecks;
import io.leme.store.config.MemberSettings.Maintenance;
import io.leme.store.config.flag.Flag;
import io.leme.store.config.flag.FlagValues;
import io.leme.store.config.flag.GoSyntax;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Parses the flags for the quota, the format, automatic compaction, checks of hashes and
/// authentication.
final class MaintenanceFlags {
    private static final long NO_QUOTA = -1;

    /// A hundred years, which still fit a long as nanoseconds.
    private static final long MOST_HOURS = 100 * 365 * 24;

    /// A shorter one would keep a processor busy with compactions.
    private static final Duration SHORTEST_RETENTION = Duration.ofMillis(100);

    private static final String INITIAL_GATE = "InitialCorruptCheck";
    private static final String COMPACTION_GATE = "CompactHashCheck";

    /// The default of both gates, which are alpha in etcd.
    private static final String ALL_ALPHA = "AllAlpha";

    private final FlagValues values;

    MaintenanceFlags(FlagValues values) {
        this.values = values;
    }

    /// etcd's default quota is 2 GiB, because its database is one memory-mapped file. This store
    /// does not become slower with its size, so it has no quota by default.
    Maintenance maintenance() {
        long quota = values.number(Flag.QUOTA_BACKEND_BYTES);
        int format = values.natural(Flag.MAX_STORAGE_FORMAT);
        return new Maintenance(
                quota > 0 ? quota : NO_QUOTA,
                compaction(),
                values.isOn(Flag.AUTO_DISARM),
                format > 0 ? format : Integer.MAX_VALUE,
                hashChecks());
    }

    private HashChecks hashChecks() {
        Map<String, Boolean> gates = gates();
        boolean all = gates.getOrDefault(ALL_ALPHA, false);
        boolean byGate = gates.getOrDefault(COMPACTION_GATE, all);
        boolean byFlag = values.isOn(Flag.COMPACT_HASH_CHECK_ENABLED);
        return new HashChecks(
                values.isOn(Flag.INITIAL_CORRUPT_CHECK) || gates.getOrDefault(INITIAL_GATE, all),
                Optional.of(values.duration(Flag.CORRUPT_CHECK_TIME)).filter(Duration::isPositive),
                Optional.of(values.durationOrDefault(Flag.COMPACT_HASH_CHECK_TIME))
                        .filter(_ -> byGate || byFlag));
    }

    /// Warns of all other gates, and of values that are no booleans.
    private Map<String, Boolean> gates() {
        Map<String, Boolean> gates = new HashMap<>();
        for (String gate : values.list(Flag.FEATURE_GATES)) {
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
        int cost = values.natural(Flag.BCRYPT_COST);
        boolean fits = cost >= 4 && cost <= 31;
        return new Authentication(
                fits ? cost : Integer.parseInt(Flag.BCRYPT_COST.defaultValue()),
                Duration.ofSeconds(values.naturalOrDefault(Flag.AUTH_TOKEN_TTL)),
                new AuthTokenFlag(values).tokens());
    }

    private AutoCompaction compaction() {
        String mode = values.text(Flag.AUTO_COMPACTION_MODE);
        if (mode.equals("revision")) {
            long revisions = count().orElseGet(this::durationAsRevisions);
            return revisions == 0
                    ? new AutoCompaction.Off()
                    : new AutoCompaction.ByRevision(revisions);
        }
        if (!mode.equals("periodic")) {
            values.problem(Flag.AUTO_COMPACTION_MODE, "is neither 'periodic' nor 'revision'");
        }
        Duration retention =
                count().map(hours -> Duration.ofHours(Math.min(hours, MOST_HOURS)))
                        .orElseGet(() -> values.duration(Flag.AUTO_COMPACTION_RETENTION));
        return retention.isZero()
                ? new AutoCompaction.Off()
                : new AutoCompaction.Periodic(
                        Collections.max(List.of(retention, SHORTEST_RETENTION)));
    }

    /// The retention if it has no unit. Unlike other numbers of flags, it is always decimal.
    private Optional<Long> count() {
        return Optional.of(values.text(Flag.AUTO_COMPACTION_RETENTION))
                .filter(text -> text.matches("\\+?\\d{1,18}"))
                .map(Long::parseLong);
    }

    /// etcd takes the nanoseconds of a duration for a number of revisions.
    private long durationAsRevisions() {
        long revisions = values.duration(Flag.AUTO_COMPACTION_RETENTION).toNanos();
        if (revisions > 0) {
            values.warn(
                    Flag.AUTO_COMPACTION_RETENTION,
                    "keeps " + revisions + " revisions, because the mode is 'revision'");
        }
        return revisions;
    }
}
