package io.leme.client.maintenance;

import io.leme.client.config.Endpoint;
import io.leme.client.error.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Reads the state of single members and the member list. Blocking and asynchronous methods, and
/// failures, are as in [io.leme.client.kv.Kv].
public interface Maintenance {
    /// The endpoints the client was built with.
    List<Endpoint> endpoints();

    /// @param endpoint one of [#endpoints]
    CompletableFuture<MemberStatus> statusAsync(Endpoint endpoint);

    /// Checks that the member can serve a linearizable read, as `etcdctl endpoint health` does. The
    /// future never fails: an error is part of the result.
    ///
    /// @param endpoint one of [#endpoints]
    CompletableFuture<EndpointHealth> healthAsync(Endpoint endpoint);

    /// Hashes all keys and their history up to a revision. The hash is equal on all members that
    /// have applied that revision.
    ///
    /// @param endpoint one of [#endpoints]
    /// @param revision 0 for the latest
    CompletableFuture<HistoryHash> hashAsync(Endpoint endpoint, long revision);

    /// @param linearizable read the list from the leader, so that it is up to date
    CompletableFuture<List<Member>> membersAsync(boolean linearizable);

    /// Asks whether the cluster follows another one. This needs neither a leader nor that source.
    /// etcd and older releases fail with `UNIMPLEMENTED`.
    default CompletableFuture<FollowProgress> followProgressAsync() {
        return CompletableFuture.completedFuture(FollowProgress.NONE);
    }

    default FollowProgress followProgress() {
        return Await.answer(followProgressAsync());
    }

    default MemberStatus status(Endpoint endpoint) {
        return Await.answer(statusAsync(endpoint));
    }

    default EndpointHealth health(Endpoint endpoint) {
        return Await.answer(healthAsync(endpoint));
    }

    default HistoryHash hash(Endpoint endpoint, long revision) {
        return Await.answer(hashAsync(endpoint, revision));
    }

    default List<Member> members(boolean linearizable) {
        return Await.answer(membersAsync(linearizable));
    }
}
