package io.leme.store.follow;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.MemberConnection;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.wire.follow.FollowGrpc;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.follow.FollowStatus.Phase;
import io.leme.wire.follow.PromoteRequest;
import io.leme.wire.follow.PromoteRequest.Action;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthStatusRequest;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;

/// The client side of `leme promote`. The cluster does the work, so this may be killed at any time.
public final class PromoteCommand implements AutoCloseable {
    /// A plan reads all keys on both sides.
    static final Duration PLAN_TIMEOUT = Duration.ofMinutes(30);

    /// For a standby of an earlier release, which takes no time.
    private static final long FALLBACK_BUMP = 1_000_000_000;

    private final MemberConnection connection;
    private final PrintStream out;

    /// Asks the operator.
    public interface Confirmation {
        boolean isGiven() throws IOException;
    }

    /// Connects to the first of `members` that reaches a leader.
    public PromoteCommand(List<SnapshotDownload.Member> members, PrintStream out)
            throws IOException {
        this.connection =
                MemberConnection.toFirstAvailable(
                        members,
                        channel ->
                                AuthGrpc.newBlockingStub(channel)
                                        .withDeadlineAfter(MemberConnection.probeTimeout(members))
                                        .authStatus(AuthStatusRequest.getDefaultInstance()));
        this.out = out;
    }

    /// @param revisionBump positive for a forced promotion
    /// @param allowTwoWriters whether a forced promotion goes on despite signs of another writer
    /// @return false if it was not confirmed
    public boolean promote(long revisionBump, boolean allowTwoWriters, Confirmation confirmation)
            throws IOException {
        return promote(
                PromoteRequest.newBuilder().setRevisionBump(revisionBump),
                allowTwoWriters,
                confirmation);
    }

    /// Forces a promotion to a revision that the source can't have reached by `nowMillis`. A
    /// constant bump is too small if the source has had one itself, which this standby has missed.
    public boolean force(long nowMillis, boolean allowTwoWriters, Confirmation confirmation)
            throws IOException {
        return promote(
                PromoteRequest.newBuilder().setRevisionBump(FALLBACK_BUMP).setTimeMillis(nowMillis),
                allowTwoWriters,
                confirmation);
    }

    private boolean promote(
            PromoteRequest.Builder request, boolean allowTwoWriters, Confirmation confirmation)
            throws IOException {
        boolean forced = request.getRevisionBump() > 0;
        request.setAllowTwoWriters(allowTwoWriters);
        out.println(
                forced
                        ? "Checking that the source is down."
                        : "Comparing the standby with its source.");
        FollowStatus plan = call(request.setAction(Action.PLAN), "");
        if (plan.getPhase() == Phase.PROMOTED) {
            out.printf(
                    "This cluster was already promoted, at revision %d.%n",
                    plan.getPromotedRevision());
            warn(plan);
            return true;
        }
        show(plan, forced);
        if (!confirmation.isGiven()) {
            return false;
        }
        out.println("Promoting.");
        FollowStatus result =
                call(
                        request.setAction(Action.PROMOTE).setFence(plan.getFence()),
                        "\nRun the command again to see the outcome, or with --abort.");
        if (result.getPhase() == Phase.PROMOTING) {
            throw new IOException(
                    "the promotion has not ended yet; run the command again, or with --abort");
        }
        if (result.getPhase() != Phase.PROMOTED) {
            String reason =
                    result.getOutcome().isEmpty()
                            ? "the standby has changed since the plan"
                            : result.getOutcome();
            throw new IOException(
                    "not promoted: "
                            + reason
                            + "\n"
                            + (result.getSourceMayBeFenced()
                                    ? "Warning: " + FenceGuard.MAY_BE_FENCED + "."
                                    : "This standby has no fence at the source."));
        }
        out.printf(
                "Promoted at revision %d: %s.%n",
                result.getPromotedRevision(), result.getOutcome());
        out.println(
                forced
                        ? "The old cluster must stay down."
                        : "Stop the old cluster now. Do not disarm its CORRUPT alarm.");
        return true;
    }

    private void show(FollowStatus plan, boolean forced) {
        out.printf("Source:   %s%n", String.join(",", plan.getSourceEndpointsList()));
        out.printf(
                "Standby:  %s, at revision %d%n",
                connection.member().endpoint(), plan.getHeader().getRevision());
        if (forced) {
            out.println("Plan:");
            out.println("  1. Bump the revision and compact, so that watchers list again.");
            out.println("  2. Take writes. The old cluster is not fenced, so it must stay down.");
        } else if (plan.getPhase() == Phase.PROMOTING) {
            out.println("Plan: wait for the promotion that is under way.");
        } else {
            out.print(
                    """
                    The keys are equal.
                    Plan:
                      1. Hold the writes that arrive at the standby.
                      2. Fence the source with a CORRUPT alarm, which stops its writes.
                      3. Copy the last revisions, leases and users.
                      4. Take writes at the same revision. Watches and leases continue.
                    """);
        }
        if (plan.getSettingsCount() > 0) {
            out.println("Settings are not copied. Compare these with the flags of the source:");
            plan.getSettingsList().forEach(setting -> out.println("  " + setting));
        }
        warn(plan);
    }

    private void warn(FollowStatus plan) {
        plan.getWarningsList().forEach(warning -> out.println("Warning: " + warning + "."));
    }

    /// Replaces a copy that the source does not continue.
    ///
    /// @return false if it was not confirmed
    public boolean acceptSource(Confirmation confirmation) throws IOException {
        FollowStatus plan = call(PromoteRequest.newBuilder().setAction(Action.PLAN_ACCEPT), "");
        warn(plan);
        if (!confirmation.isGiven()) {
            return false;
        }
        out.println("Copying the source.");
        FollowStatus result =
                call(
                        PromoteRequest.newBuilder()
                                .setAction(Action.ACCEPT_SOURCE)
                                .setRevision(plan.getHeader().getRevision()),
                        "\n'leme status' shows the outcome.");
        out.printf("Following from revision %d.%n", result.getHeader().getRevision());
        return true;
    }

    public void abort() throws IOException {
        FollowStatus result = call(PromoteRequest.newBuilder().setAction(Action.ABORT), "");
        if (result.getPhase() == Phase.PROMOTED) {
            throw new IOException(
                    "too late: this cluster was promoted at revision "
                            + result.getPromotedRevision());
        }
        out.println("No promotion is under way, and this standby has no fence at the source.");
    }

    /// @param advice for a failure that leaves the outcome unknown
    private FollowStatus call(PromoteRequest.Builder request, String advice) throws IOException {
        try {
            // A token may expire while the operator reads the plan.
            connection.logIn();
            FollowStatus status =
                    FollowGrpc.newBlockingStub(connection.channel())
                            .withDeadlineAfter(
                                    request.getAction() == Action.PLAN
                                                    || request.getAction() == Action.ACCEPT_SOURCE
                                            ? PLAN_TIMEOUT
                                            : Duration.ofMinutes(1))
                            .promote(request.build());
            if (status.getPhase() != Phase.NONE) {
                return status;
            }
        } catch (StatusRuntimeException failure) {
            if (SourceMember.is(failure, StoreError.SOURCE_UNAVAILABLE)) {
                throw new IOException(
                        "the standby cannot reach its source or is far behind it; if the source is"
                                + " lost, use --force",
                        failure);
            }
            if (failure.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                throw new IOException(
                        FollowException.describe(failure)
                                + (SourceMember.isTransient(failure) ? advice : ""),
                        failure);
            }
        }
        throw new IOException(
                connection.member().endpoint()
                        + " is not a standby; --endpoints names the cluster that takes over");
    }

    @Override
    public void close() {
        connection.close();
    }
}
