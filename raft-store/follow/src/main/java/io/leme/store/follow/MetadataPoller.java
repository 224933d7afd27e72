package io.leme.store.follow;

import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthTable;
import io.leme.store.command.FollowChange;
import io.leme.store.command.GrantLease;
import io.leme.store.command.KeyVersion;
import io.leme.store.config.FollowSettings;
import io.leme.store.lease.LeaseReader;
import io.leme.store.mvcc.ReadView;
import io.leme.wire.rpc.AuthStatusResponse;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseLeasesRequest;
import io.leme.wire.rpc.LeaseStatus;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies what a watch does not show: leases, users and roles, and compactions. The caller has to
/// read linearizably from the source before, because etcd answers some of this from one member.
final class MetadataPoller {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataPoller.class);
    private static final int LEASES_PER_COMMAND = 10_000;

    /// The least and the most known leases whose TTLs a poll reads again.
    private static final int MIN_REREAD = 16;

    private static final int MAX_REREAD = 256;

    /// How long the writes that a promotion holds wait for TTLs to be read again.
    private static final Duration MAX_REREAD_TIME = Duration.ofSeconds(3);

    private final Replica replica;
    private final SourceMember source;
    private final long session;

    /// The granted seconds of the source's leases, in the order in which they are read again. An id
    /// may be revoked and granted with another TTL between two polls.
    private final SequencedMap<Long, Long> ttls = new LinkedHashMap<>();

    /// Leases that have got a key since the last poll, and so are read first. Filled by the thread
    /// that copies events.
    private final Set<Long> used = ConcurrentHashMap.newKeySet();

    /// The index of an etcd's log if it has had no entry since that of the last AuthStatus.
    private long quietIndex = -1;

    private @Nullable Boolean isEtcd;

    private long sourceCompacted = 1;

    MetadataPoller(Replica replica, SourceMember source, long session) {
        this.replica = replica;
        this.source = source;
        this.session = session;
    }

    void noteLeases(FollowChange.Events events) {
        for (KeyVersion version : events.versions()) {
            if (version.kv().lease() != 0 && used.size() < LEASES_PER_COMMAND) {
                used.add(version.kv().lease());
            }
        }
    }

    void copyLeases() {
        copyLeases(Math.min(MAX_REREAD, MIN_REREAD + used.size()));
    }

    /// For a fenced source, whose leases no longer change.
    void copyAllLeases() {
        copyLeases(Integer.MAX_VALUE);
    }

    private void copyLeases(int reread) {
        Set<Long> ids =
                source
                        .read(
                                LeaseGrpc.getLeaseLeasesMethod(),
                                LeaseLeasesRequest.getDefaultInstance())
                        .getLeasesList()
                        .stream()
                        .map(LeaseStatus::getID)
                        .collect(Collectors.toCollection(HashSet::new));
        ttls.keySet().retainAll(ids);
        ids.removeAll(ttls.keySet());
        readAgain(reread);
        readTtls(ids);
        Map<Long, Long> missing = new HashMap<>(ttls);
        List<Long> ended = new ArrayList<>();
        try (ReadView view = replica.parts.state().open()) {
            new LeaseReader(view.rows())
                    .forEach(lease -> {
                        missing.remove(lease.id(), lease.ttlSeconds());
                        if (!ttls.containsKey(lease.id())) {
                            ended.add(lease.id());
                        }
                    });
        }
        List<GrantLease> granted =
                missing.entrySet().stream()
                        .map(each -> new GrantLease(each.getKey(), each.getValue()))
                        .toList();
        commands(granted, ended).forEach(this::copy);
    }

    private void readAgain(int count) {
        for (Long id : List.copyOf(used)) {
            used.remove(id);
            Long ttl = ttls.get(id);
            if (ttl != null) {
                ttls.putFirst(id, ttl);
            }
        }
        long startNanos = replica.nanos();
        List<Long> due = ttls.keySet().stream().limit(count).toList();
        for (int done = 0; done < due.size(); done += MAX_REREAD) {
            if (replica.since(startNanos).compareTo(MAX_REREAD_TIME) > 0) {
                LOG.warn("{} leases keep the time to live of an earlier poll", due.size() - done);
                return;
            }
            readTtls(due.subList(done, Math.min(due.size(), done + MAX_REREAD)));
        }
    }

    private void readTtls(Collection<Long> ids) {
        for (GrantLease lease : ConcurrentCalls.map(replica, ids, this::lease)) {
            ttls.remove(lease.id());
            if (lease.ttlSeconds() > 0) {
                ttls.put(lease.id(), lease.ttlSeconds());
            }
        }
    }

    /// With a TTL of 0 if it has ended.
    private GrantLease lease(long id) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(id).build();
        return new GrantLease(
                id, source.read(LeaseGrpc.getLeaseTimeToLiveMethod(), request).getGrantedTTL());
    }

    static Stream<FollowChange.Leases> commands(List<GrantLease> granted, List<Long> ended) {
        return IntStream.range(
                        0, Math.ceilDiv(Math.max(granted.size(), ended.size()), LEASES_PER_COMMAND))
                .mapToObj(
                        index -> new FollowChange.Leases(part(granted, index), part(ended, index)));
    }

    private static <T> List<T> part(List<T> all, long index) {
        return all.stream().skip(index * LEASES_PER_COMMAND).limit(LEASES_PER_COMMAND).toList();
    }

    /// AuthStatus costs etcd a log entry, so it is asked only if its log has grown. A Leme reads it
    /// without one.
    void copyUsers() {
        if (replica.settings.mode() == FollowSettings.Mode.VIEW) {
            return;
        }
        if (isEtcd == null) {
            isEtcd = !source.followStatus().hasHeader();
        }
        long index = isEtcd ? source.status().getRaftIndex() : 0;
        if (index != quietIndex) {
            copyUsers(source.authStatus());
            quietIndex = index + 1;
        }
    }

    /// Takes a snapshot if a password may have changed, because no other call returns the hashes.
    void copyUsers(AuthStatusResponse status) {
        AuthState own = replica.parts.state().auth();
        if (SourceRights.isCopied(status, own)) {
            return;
        }
        requireNoOlderUsers(status);
        Optional<SourceRights> rights =
                SourceRights.read(replica, source, status).filter(SourceRights::isComplete);
        AuthState users = rights.map(SourceRights::current).orElseGet(this::downloadUsers);
        if (users.revision() < status.getAuthRevision()) {
            throw new FollowException("the snapshot of the source lacks its latest users");
        }
        copy(new FollowChange.Users(AuthTable.encode(users)));
    }

    /// The users of a source that has lost its data would leave the copy open to all.
    void requireNoOlderUsers(AuthStatusResponse status) {
        if (status.getAuthRevision() < replica.parts.state().auth().revision()) {
            throw new FollowException.Diverged(
                    "the users of the source are older than the copied ones");
        }
    }

    /// On a connection of its own, so that events do not wait behind the snapshot.
    private AuthState downloadUsers() {
        LOG.info("users have changed at the source, reading them from a snapshot");
        try (var snapshot = new SourceSnapshot(replica);
                var connection = replica.connect(source.endpoint())) {
            // Logs in.
            connection.header();
            return snapshot.download(connection).auth();
        } catch (IOException failure) {
            throw new FollowException(
                    "cannot copy the users of the source: " + failure.getMessage());
        }
    }

    /// Never compacts further than the source, because the hashes could then not be compared. etcd
    /// tells its compact revision only with a hash, so it is found by bisection.
    ///
    /// @param limit the latest revision at which the standby's own retention allows a compaction
    void compact(long limit) {
        long high = Math.min(limit, replica.revision());
        if (high <= sourceCompacted || !source.isCompacted(sourceCompacted)) {
            high = sourceCompacted;
        }
        while (sourceCompacted < high) {
            long middle = (sourceCompacted + high) >>> 1;
            if (source.isCompacted(middle)) {
                sourceCompacted = middle + 1;
            } else {
                high = middle;
            }
        }
        if (sourceCompacted > Math.max(1, replica.parts.state().position().compactRevision())) {
            copy(new FollowChange.Compaction(sourceCompacted));
        }
    }

    /// A proxy keeps its connection while the source behind it is wiped.
    private void copy(FollowChange.Content content) {
        long own = replica.revision();
        if (source.header().getRevision() < own) {
            throw new FollowException("the source has changed behind its connection");
        }
        Waits.result(replica.copy(session, content));
    }
}
