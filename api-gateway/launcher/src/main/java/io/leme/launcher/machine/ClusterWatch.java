package io.leme.launcher.machine;

import static io.leme.client.kv.ByteSequence.utf8;

import io.leme.client.error.StoreException;
import io.leme.client.kv.KeyRange;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.WatchRequest;
import io.leme.client.watch.Watches;
import io.leme.launcher.machine.ClusterStore.Source;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// One watch of all that the machines keep in the store, so that their rounds need not poll it. It
/// only says when a round is due. The round reads for itself, because a watch may lag.
///
/// Threads: any. The watch ends with the client.
public final class ClusterWatch {
    private final Watches watches;
    private final AtomicBoolean open = new AtomicBoolean();
    private final AtomicLong changes = new AtomicLong();

    /// Brings this machine in line with the store.
    public interface Round {
        /// @return whether it has nothing left to wait for but a change of its inputs
        boolean run() throws IOException;
    }

    ClusterWatch(Watches watches) {
        this.watches = watches;
    }

    /// Returns a periodic task that leaves out the round while it is settled: while it has
    /// succeeded, and neither the cluster's keys nor its other inputs have changed since.
    ///
    /// @param period the round runs at least once in so many runs of the task
    /// @param inputs what else the round depends on; read in each run
    public PeriodicTask.Task whenDue(long period, Source<?> inputs, Round round) {
        return new PeriodicTask.Task() {
            private List<?> settled = List.of();
            private long skipped;

            @Override
            public void run() throws IOException {
                List<?> now = List.of(changes(), inputs.read());
                if (!now.equals(settled) || ++skipped >= period) {
                    settled = List.of();
                    skipped = 0;
                    if (round.run()) {
                        settled = now;
                    }
                }
            }
        };
    }

    /// The same for a round that depends only on the cluster's keys.
    public PeriodicTask.Task whenDue(long period, Round round) {
        return whenDue(period, () -> "", round);
    }

    /// Grows with each event, and whenever one may have been missed: when a watcher has been
    /// created or refused. So the rounds poll while the store refuses the watch.
    private long changes() {
        if (open.compareAndSet(false, true)) {
            var request = WatchRequest.of(KeyRange.prefix(utf8(ClusterRecord.KEY)));
            var created = watches.watch(request, new Counter()).created();
            var _ = created.whenComplete((_, _) -> changes.incrementAndGet());
        }
        return changes.get();
    }

    /// Logs nothing, because the member and the gateway report an outage.
    private final class Counter implements WatchListener {
        @Override
        public void onEvents(WatchBatch batch) {
            changes.incrementAndGet();
        }

        @Override
        public void onCompacted(long compactRevision) {
            open.set(false);
        }

        @Override
        public void onError(StoreException error) {
            open.set(false);
        }
    }
}
