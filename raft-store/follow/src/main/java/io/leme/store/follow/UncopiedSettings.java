package io.leme.store.follow;

import io.leme.store.config.AutoCompaction;
import io.leme.store.config.StoreSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Names the settings in which clients would notice a difference after a promotion. Of these, a
/// source tells only its quota.
record UncopiedSettings(Replica replica) {
    private static final Pattern QUOTA =
            Pattern.compile(
                    "^etcd_server_quota_backend_bytes (\\d+(\\.\\d+)?([eE]\\+?\\d+)?)$",
                    Pattern.MULTILINE);

    /// @param source null if none is reachable
    List<String> lines(@Nullable SourceMember source) {
        StoreSettings own = replica.parts.settings();
        String retention =
                switch (own.member().maintenance().compaction()) {
                    case AutoCompaction.Off _ ->
                            "0, so the history grows until a client compacts it";
                    case AutoCompaction.Periodic(Duration time) -> time.toSeconds() + "s";
                    case AutoCompaction.ByRevision(long count) ->
                            count + " --auto-compaction-mode=revision";
                };
        long quota = own.member().maintenance().quotaBytes();
        return List.of(
                "--auto-compaction-retention=" + retention,
                "--quota-backend-bytes="
                        + (quota < 0 ? "-1 (no quota)" : Long.toString(quota))
                        + (source == null ? "" : quotaOf(source)),
                "--max-request-bytes=" + own.cluster().maxRequestBytes(),
                "--max-txn-ops=" + own.cluster().maxTxnOps());
    }

    private String quotaOf(SourceMember source) {
        try {
            Matcher quota =
                    QUOTA.matcher(
                            replica.parts
                                    .network()
                                    .metrics(source.endpoint(), SourceMember.TIMEOUT));
            return quota.find()
                    ? ", and the source has " + Math.round(Double.parseDouble(quota.group(1)))
                    : "";
        } catch (IOException unreadable) {
            return "";
        }
    }
}
