package io.leme.store.follow;

import io.grpc.StatusRuntimeException;
import io.leme.store.config.FollowSettings;
import io.leme.store.error.StoreError;
import io.leme.wire.rpc.AuthStatusResponse;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Remembers that the source has refused the standby's credentials. Its users have changed then,
/// and the copied ones may hold a leaked password. A file keeps that over a restart, after which
/// the source may be unreachable. Thread-safe.
final class OutdatedUsers {
    private static final Logger LOG = LoggerFactory.getLogger(OutdatedUsers.class);
    private static final Duration ASK_INTERVAL = Duration.ofSeconds(10);

    private final Replica replica;
    private final Path marker;
    private final Set<URI> refusing = ConcurrentHashMap.newKeySet();
    private volatile boolean outdated;
    private volatile @Nullable Reading last;

    private record Reading(long nanos, AuthStatusResponse status) {}

    OutdatedUsers(Replica replica) {
        this.replica = replica;
        this.marker = replica.directory().resolveSibling("follow-users-outdated");
        this.outdated = Files.exists(marker);
    }

    boolean areOutdated() {
        return outdated && replica.state().isFollower();
    }

    /// Why a caller with a password that may have leaked can't overrule a running source.
    FollowException refusal() {
        return new FollowException(
                "the users of this standby are outdated, so none of them may allow two"
                        + " writers; stop the source, or delete "
                        + marker
                        + " and restart this member without access to it");
    }

    /// It takes most of the endpoints, because one may belong to another cluster. A source with
    /// another history says nothing about the users of the copy.
    void failed(URI endpoint, StatusRuntimeException failure) {
        if (replica.settings.mode() != FollowSettings.Mode.VIEW
                && replica.state().isCurrentCopy()
                && SourceMember.is(
                        failure,
                        StoreError.AUTH_FAILED,
                        StoreError.USER_EMPTY,
                        StoreError.USER_NOT_FOUND,
                        StoreError.PERMISSION_DENIED_ERROR)) {
            refusing.add(endpoint);
            last = null;
            if (!outdated && 2 * refusing.size() > replica.settings.endpoints().size()) {
                LOG.error("the source refuses the standby's credentials, so no keys are served");
                set(true);
            }
        }
    }

    /// Called for a member that takes the credentials. The users stay outdated until they equal its
    /// own.
    void accepted(SourceMember source) {
        if (!outdated) {
            refusing.remove(source.endpoint());
            return;
        }
        Reading reading = last;
        if (reading == null || replica.since(reading.nanos).compareTo(ASK_INTERVAL) > 0) {
            reading = new Reading(replica.nanos(), source.authStatus());
            last = reading;
        }
        if (SourceRights.isCopied(reading.status, replica.parts.state().auth())) {
            LOG.info("the users are current again");
            refusing.clear();
            set(false);
        }
    }

    private void set(boolean value) {
        outdated = value;
        try {
            if (value) {
                Files.write(marker, new byte[0]);
            } else {
                Files.deleteIfExists(marker);
            }
        } catch (IOException failure) {
            LOG.warn("cannot update {}: {}", marker, failure.toString());
        }
    }
}
