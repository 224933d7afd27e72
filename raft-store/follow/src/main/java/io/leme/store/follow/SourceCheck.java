package io.leme.store.follow;

import io.grpc.StatusRuntimeException;
import io.leme.store.apply.Applier;
import io.leme.store.auth.AuthState;
import io.leme.store.base.Bytes;
import io.leme.store.base.Ticker;
import io.leme.store.command.FollowState;
import io.leme.store.config.FollowSettings;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.MemberDirectory;
import io.leme.store.config.MemberSettings;
import io.leme.store.config.SocketUrl;
import io.leme.store.config.StoreSettings;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ReadView;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Table;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthUserListRequest;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.Member;
import io.leme.wire.rpc.MemberListResponse;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.StatusRequest;
import io.leme.wire.rpc.StatusResponse;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Checks that a cluster can be followed, before anything is copied from it.
public final class SourceCheck {
    private static final String ITSELF = "a cluster cannot follow itself";

    private SourceCheck() {}

    /// Runs before the data directory is touched. Only the first start needs the source, because a
    /// standby has to start without it to be promoted.
    ///
    /// @throws InvalidSettingsException if the member must not start
    public static void beforeStart(StoreSettings store, FollowSettings follow, Ticker ticker) {
        Path directory = store.member().dataDirectory();
        try {
            requireOtherSockets(store.member().urls(), follow);
            if (MemberDirectory.owner(directory).isPresent()) {
                return;
            }
            if (Files.exists(directory.resolve("member"))) {
                throw otherData(directory);
            }
            if (!store.existing()) {
                var pauses = new Waits(FollowThreads.SYSTEM, ticker);
                requireOneCluster(
                        store,
                        follow,
                        url -> new SourceMember(SourceNetwork.of(follow), pauses, url));
            }
        } catch (FollowException refused) {
            throw new InvalidSettingsException("--follow: " + refused.getMessage());
        }
    }

    private static void requireOtherSockets(MemberSettings.Urls urls, FollowSettings follow) {
        for (URI endpoint : follow.endpoints()) {
            if (Stream.concat(urls.listenClient().stream(), urls.advertiseClient().stream())
                    .map(SocketUrl::new)
                    .anyMatch(new SocketUrl(endpoint)::isSameSocket)) {
                throw new FollowException(
                        endpoint
                                + " is a client URL of this member: "
                                + ITSELF
                                + ", so the two need different ports");
            }
        }
    }

    /// Returns the id of the source, of which at least one member has to be usable.
    static long requireOneCluster(
            StoreSettings store, FollowSettings follow, Function<URI, SourceMember> connect) {
        Set<Long> ids = new HashSet<>();
        Set<List<Long>> memberships = new HashSet<>();
        List<String> problems = new ArrayList<>();
        for (URI endpoint : follow.endpoints()) {
            try (var source = connect.apply(endpoint)) {
                // A member tells this also without a quorum.
                ids.add(requireStatus(source).getHeader().getClusterId());
                require(source, store);
                MemberListResponse list = source.members();
                if (list.getHeader().getClusterId() != 0) {
                    memberships.add(
                            list.getMembersList().stream().map(Member::getID).sorted().toList());
                } else if (!follow.acceptsAnySource()
                        && follow.mode() != FollowSettings.Mode.VIEW) {
                    // It moves a watch to any cluster that appears behind it, which mixes
                    // histories.
                    throw new FollowException(
                            endpoint
                                    + " is a grpc-proxy, which hides when its cluster is replaced;"
                                    + " name the members, or add --follow-accept-any-source");
                }
            } catch (StatusRuntimeException failure) {
                problems.add(endpoint + ": " + describe(failure));
            }
        }
        if (problems.size() == follow.endpoints().size()) {
            throw new FollowException(
                    "cannot reach the source, check its URLs and the certificates: "
                            + String.join("; ", problems));
        }
        if (ids.size() > 1 || memberships.size() > 1) {
            throw new FollowException("the URLs belong to different clusters");
        }
        return ids.iterator().next();
    }

    /// Returns the header of a linearizable read.
    static ResponseHeader require(SourceMember source, StoreSettings store) {
        // Single members with the default peer URL have equal ids, even on different machines.
        if (requireStatus(source).getHeader().getClusterId() == store.cluster().clusterId()
                && store.cluster().members().size() > 1) {
            throw new FollowException("the source has the id of this cluster: " + ITSELF);
        }
        // Only root may list users.
        source.read(AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance());
        return source.header();
    }

    /// As [FollowException#describe], with advice about the flags.
    static String describe(Exception failure) {
        String text = FollowException.describe(failure);
        if (failure instanceof StatusRuntimeException call
                && (SourceMember.needsLogin(call)
                        || SourceMember.is(
                                call,
                                StoreError.AUTH_FAILED,
                                StoreError.PERMISSION_DENIED_ERROR,
                                StoreError.USER_NOT_FOUND))) {
            return "the source refuses the credentials ("
                    + text
                    + "); --follow-user or --follow-cert has to name a user with the role root";
        }
        return failure instanceof StoreErrorException refused
                        && refused.error() == StoreError.REQUEST_TOO_LARGE
                ? "a value of the source is too large; raise --max-request-bytes"
                : text;
    }

    /// Has to come before any call that goes through the source's log.
    static StatusResponse requireStatus(SourceMember source) {
        // The first call also pays for loading gRPC and for TLS.
        StatusResponse status =
                source.call(
                        MaintenanceGrpc.getStatusMethod(),
                        StatusRequest.getDefaultInstance(),
                        Replica.TIMEOUT);
        requireVersion(status.getVersion());
        return status;
    }

    /// Before 3.5.5, log entries that change nothing, such as those of a standby's polls, can keep
    /// etcd from starting after a crash.
    static boolean isSupported(String version) {
        return version.matches("3\\.[5-7]\\..*") && !version.matches("3\\.5\\.[0-4](\\D.*)?");
    }

    static void requireVersion(String version) {
        if (!isSupported(version)) {
            throw new FollowException(
                    "the source is etcd " + version + ", but only 3.5.5 to 3.7 can be followed");
        }
    }

    static void requireOther(FollowStatus source, FollowState own) {
        if (own.isFollower() && source.getFence() == own.fence().id()) {
            throw new FollowException(ITSELF);
        }
    }

    static boolean isFollower(FollowStatus status) {
        return status.getPhase() != FollowStatus.Phase.NONE
                && status.getPhase() != FollowStatus.Phase.PROMOTED;
    }

    /// A cluster that never was a standby has to be empty, unless its successor has fenced it.
    static void requireNoOwnData(Replica replica) {
        Applier state = replica.parts.state();
        try (ReadView view = state.open();
                Cursor leases = view.rows().cursor(Table.LEASES, Bytes.EMPTY, null)) {
            boolean hasData =
                    view.revision() > 1 || leases.next() || !state.auth().equals(AuthState.FRESH);
            if (hasData
                    && !replica.isFenced()
                    && state.follow().state().phase() == FollowState.Phase.NONE) {
                throw otherData(replica.parts.settings().member().dataDirectory());
            }
        }
    }

    private static FollowException otherData(Path directory) {
        return new FollowException(
                directory + " holds other data; a standby needs another data directory");
    }

    static FollowException otherSource(FollowState state) {
        return new FollowException(
                "the data directory holds a copy of another cluster, at "
                        + String.join(",", state.source().endpoints())
                        + "; a new source needs another data directory");
    }
}
