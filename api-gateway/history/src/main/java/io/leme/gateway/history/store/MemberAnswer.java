package io.leme.gateway.history.store;

import io.leme.client.error.ErrorReason;
import io.leme.client.maintenance.FollowProgress;
import io.leme.client.maintenance.Member;
import io.leme.client.maintenance.MemberStatus;
import io.leme.gateway.history.store.StoreHealth.ArchiveFigures;
import io.leme.gateway.history.store.StoreHealth.DiskFigures;
import io.leme.gateway.history.store.StoreHealth.MemberFigures;
import io.leme.gateway.history.store.StoreHealth.RaisedAlarm;
import io.leme.gateway.history.store.StoreHealth.SourceLag;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What one member has told a [StoreSurvey].
///
/// @param members empty if it does not list them, as a sick member or a learner of etcd
record MemberAnswer(
        String url,
        MemberStatus status,
        List<Member> members,
        FollowProgress follow,
        MetricsPage metrics) {
    /// Alarms are taken from the status, because the call that lists them needs a quorum.
    private static final Pattern ALARM =
            Pattern.compile("(?:memberID:(\\d+)\\s+)?alarm:(\\w+)\\s*");

    /// Enough for the log, and far more than the margin at which a member refuses writes.
    private static final double LOW_SPACE_BYTES = 1e9;

    long cluster() {
        return status.identity().clusterId();
    }

    long id() {
        return status.identity().memberId();
    }

    Stream<RaisedAlarm> alarms() {
        return status.errors().stream()
                .map(ALARM::matcher)
                .filter(Matcher::matches)
                .map(alarm -> {
                    String member = Objects.requireNonNullElse(alarm.group(1), "0");
                    return new RaisedAlarm(alarm.group(2), new BigInteger(member).toString(16));
                });
    }

    /// Empty if it is not sick.
    String sickness() {
        Stream<String> reported =
                status.errors().stream()
                        .filter(text ->
                                !ALARM.matcher(text).matches()
                                        && !text.equals(ErrorReason.NO_LEADER.text()));
        Stream<String> measured =
                metrics.byLabel("leme_store_sick").entrySet().stream()
                        .filter(part -> part.getValue() > 0)
                        .map(part -> "the check '" + part.getKey() + "' fails");
        return Stream.concat(reported, measured).findFirst().orElse("");
    }

    @Nullable SourceLag sourceLag() {
        return follow.phase() == FollowProgress.Phase.NONE
                        || follow.phase() == FollowProgress.Phase.PROMOTED
                ? null
                : new SourceLag(
                        follow.sourceEndpoints(), follow.lag().toMillis() / 1e3, follow.problem());
    }

    MemberFigures figures(long newestIndex) {
        return new MemberFigures(
                status.raft().leaderId() != 0,
                newestIndex - status.raft().appliedIndex(),
                status.size().totalBytes(),
                metrics.text().isEmpty() ? null : disk(),
                metrics.has("leme_archive_restorable") ? archive() : null,
                metrics.firstExpiry(),
                metrics.release(),
                metrics.brokenLinks());
    }

    private DiskFigures disk() {
        double limit = metrics.value("etcd_server_quota_backend_bytes");
        String free = "leme_store_disk_available_bytes";
        // Without a quota, that metric is the size of the file system.
        boolean low =
                metrics.has(free) && metrics.value(free) < Math.min(limit / 10, LOW_SPACE_BYTES);
        if (metrics.has(free)) {
            limit = Math.min(limit, (double) status.size().totalBytes() + metrics.value(free));
        }
        String syncs = "etcd_disk_wal_fsync_duration_seconds";
        return new DiskFigures(
                (long) limit,
                metrics.value(syncs + "_sum") / Math.max(1, metrics.value(syncs + "_count")),
                low);
    }

    private ArchiveFigures archive() {
        return new ArchiveFigures(
                (long) metrics.value("leme_archive_complete_timestamp_seconds"),
                metrics.value("leme_archive_lag_seconds"),
                metrics.value("leme_archive_restorable") > 0);
    }
}
