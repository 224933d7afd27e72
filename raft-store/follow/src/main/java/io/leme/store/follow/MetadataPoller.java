package io.leme.store.follow;

import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthTable;
import io.leme.store.command.FollowChange;
import io.leme.store.command.GrantLease;
import io.leme.store.config.FollowSettings;
import io.leme.store.lease.LeaseReader;
import io.leme.store.mvcc.ReadView;
import io.leme.wire.rpc.AuthStatusResponse;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseLeasesRequest;
import io.leme.wire.rpc.LeaseStatus;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies what a watch does not show: leases, users and roles, and compactions. The caller has to
/// read linearizably from the source before, because etcd answers some of this from one member.
final class MetadataPoller {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataPoller.class);
    private static final int LEASES_PER_COMMAND = 10_000;
    private static final int CONCURRENT_CALLS = 64;

    private final Replica replica;
    private final SourceMember source;
    private final long session;

    /// The granted seconds of the source's leases. They never change, unless an id is reused.
    private final Map<Long, Long> ttls = new HashMap<>();

    private long sourceCompacted = 1;

    MetadataPoller(Replica replica, SourceMember source, long session) {
        this.replica = replica;
        this.source = source;
        this.session = session;
    }

    /// Makes the next poll ask for each TTL again, if that takes only a few round trips.
    void forgetTtlsIfFew() {
        if (ttls.size() <= 2 * CONCURRENT_CALLS) {
            ttls.clear();
        }
    }

    void copyLeases() {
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
        ids.stream()
                .gather(Gatherers.mapConcurrent(CONCURRENT_CALLS, this::lease))
                .filter(lease -> lease.ttlSeconds() > 0)
                .forEach(lease -> ttls.put(lease.id(), lease.ttlSeconds()));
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

    void copyUsers() {
        if (replica.settings.mode() != FollowSettings.Mode.VIEW) {
            copyUsers(source.authStatus());
        }
    }

    /// Takes a snapshot after a change, because no other call returns the hashes of passwords.
    void copyUsers(AuthStatusResponse status) {
        AuthState own = replica.parts.state().auth();
        if (own.revision() == status.getAuthRevision() && own.enabled() == status.getEnabled()) {
            return;
        }
        LOG.info("users or roles have changed at the source, reading them from a snapshot");
        try (var snapshot = new SourceSnapshot(replica)) {
            copy(new FollowChange.Users(AuthTable.encode(snapshot.download(source).auth())));
        } catch (IOException failure) {
            throw new FollowException(
                    "cannot copy the users of the source: " + failure.getMessage());
        }
    }

    /// Never compacts further than the source, because the hashes could then not be compared. etcd
    /// tells its compact revision only with a hash, so it is found by bisection.
    ///
    /// @param limit the latest revision at which the follower's own retention allows a compaction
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

    private void copy(FollowChange.Content content) {
        Waits.result(replica.copy(session, content));
    }
}
