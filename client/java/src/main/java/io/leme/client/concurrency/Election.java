package io.leme.client.concurrency;

import io.leme.client.concurrency.KeyQueue.Place;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.watch.Watcher;
import java.util.Optional;
import java.util.function.Consumer;

/// Chooses one leader among all who stand for election, and tells the others who it is.
public final class Election {
    private final KeyQueue queue;

    Election(KeyQueue queue) {
        this.queue = queue;
    }

    /// Waits until this caller is the leader.
    ///
    /// @param value what others see, such as the leader's address
    /// @throws io.leme.client.error.StoreException `LEASE_NOT_FOUND` if the session is lost, or the
    ///   key of this caller is deleted
    public Leadership campaign(ByteSequence value) throws InterruptedException {
        Place place = queue.enter(value, WaitDeadline.NO_TIMEOUT).orElseThrow();
        return new Leadership(queue, place);
    }

    /// The key of the leader, with its value; empty if there is none.
    public Optional<KeyValue> leader() {
        return queue.owner();
    }

    /// Reports the present [#leader], and then each change of it or of its value, until the watcher
    /// is closed. It outlives the session. Leaders whose whole term was compacted during an outage
    /// are left out.
    ///
    /// @param onError receives the error that ends the watcher
    public Watcher observe(
            Consumer<Optional<KeyValue>> onLeader, Consumer<StoreException> onError) {
        return queue.session()
                .client()
                .watches()
                .listAndWatch(keys(), new LeaderListener(queue::contains, onLeader, onError));
    }

    /// The keys of all who stand for election.
    public KeyRange keys() {
        return queue.keys();
    }
}
