package io.leme.client.maintenance;

import io.leme.client.config.Endpoint;
import io.leme.client.error.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Changes the members of the cluster, its leader and its alarms. Blocking and asynchronous
/// methods, and failures, are as in [io.leme.client.kv.Kv].
public interface Cluster {
    /// Adds a member, which has to be started after that.
    ///
    /// @param learner whether it only receives the log at first, without a vote
    CompletableFuture<Member> addAsync(List<String> peerUrls, boolean learner);

    /// Gives a learner a vote. Fails until it has received most of the log.
    CompletableFuture<Void> promoteAsync(long id);

    CompletableFuture<Void> updateAsync(long id, List<String> peerUrls);

    /// Removes a member. A Leme member that still runs ends by itself.
    CompletableFuture<Void> removeAsync(long id);

    /// Makes another voter the leader.
    CompletableFuture<Void> moveLeaderAsync(long id);

    /// All alarms that are raised.
    CompletableFuture<List<Alarm>> alarmsAsync();

    /// Ends an alarm.
    CompletableFuture<Void> disarmAsync(Alarm alarm);

    /// Gives unused space of one member back to its disk. etcd serves nothing meanwhile. Waits for
    /// up to a day, whatever the request timeout, because all data is rewritten.
    ///
    /// @param endpoint one of [Maintenance#endpoints]
    CompletableFuture<Void> defragmentAsync(Endpoint endpoint);

    default Member add(List<String> peerUrls, boolean learner) {
        return Await.answer(addAsync(peerUrls, learner));
    }

    default void promote(long id) {
        Await.answer(promoteAsync(id));
    }

    default void update(long id, List<String> peerUrls) {
        Await.answer(updateAsync(id, peerUrls));
    }

    default void remove(long id) {
        Await.answer(removeAsync(id));
    }

    default void moveLeader(long id) {
        Await.answer(moveLeaderAsync(id));
    }

    default List<Alarm> alarms() {
        return Await.answer(alarmsAsync());
    }

    default void disarm(Alarm alarm) {
        Await.answer(disarmAsync(alarm));
    }

    default void defragment(Endpoint endpoint) {
        Await.answer(defragmentAsync(endpoint));
    }
}
