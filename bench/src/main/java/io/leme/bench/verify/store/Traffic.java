package io.leme.bench.verify.store;

import io.leme.bench.verify.cluster.FaultyCluster;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.CompactionResponse;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// All clients of a round, from their start to their stop.
public final class Traffic implements AutoCloseable {
    /// Many clients share the rate, because most of them wait for a member that is paused or cut
    /// off.
    private static final Duration KV_PAUSE = Duration.ofMillis(100);

    private static final int LEASE_CLIENTS = 6;
    private static final int LOCK_CLIENTS = 3;
    private static final int WATCH_CLIENTS = 4;
    private static final Duration COMPACTION_INTERVAL = Duration.ofSeconds(2);
    private static final int MAX_REVISIONS_KEPT = 1500;

    private final FaultyCluster cluster;
    private final Recording recording;
    private final SplittableRandom seeds;
    private final List<Thread> clients = new ArrayList<>();
    private final Thread recorder;
    private volatile boolean stopped;
    private volatile @Nullable RuntimeException failure;

    private interface Action {
        void run() throws InterruptedException;
    }

    /// Starts the clients.
    ///
    /// @param rate the most requests for keys in a second
    public Traffic(FaultyCluster cluster, Recording recording, int rate, SplittableRandom seeds) {
        this.cluster = cluster;
        this.recording = recording;
        this.seeds = seeds;
        this.recorder =
                repeat(new CommitRecorder(caller(), recording)::followOneMember, () -> false);
        start(Math.ceilDiv(rate, (int) Duration.ofSeconds(1).dividedBy(KV_PAUSE)), this::kvClient);
        start(LEASE_CLIENTS, () -> new LeaseClient(caller(), recording, seeds.split())::holdKeys);
        start(LOCK_CLIENTS, () -> new LeaseClient(caller(), recording, seeds.split())::holdLock);
        start(
                WATCH_CLIENTS,
                () ->
                        new WatchClient(caller(), recording, seeds.split(), () -> stopped)
                                ::watchOnOneStream);
        start(1, this::compactionClient);
    }

    private Action kvClient() {
        RoamingCaller caller = caller();
        var requests = new RandomKvRequests(recording, seeds.split());
        return () -> {
            Call<TxnRequest, TxnResponse> call = caller.send(requests.next());
            call.outcome().value().ifPresent(requests::learn);
            if (call.returned() - call.invoked() < KV_PAUSE.toNanos()) {
                caller.pause(KV_PAUSE.minusNanos(call.returned() - call.invoked()));
            }
        };
    }

    private Action compactionClient() {
        RoamingCaller caller = caller();
        RandomGenerator random = seeds.split();
        return () -> {
            caller.pause(COMPACTION_INTERVAL);
            long revision = recording.recordedRevision() - random.nextInt(MAX_REVISIONS_KEPT);
            if (revision > recording.baseRevision() && !stopped) {
                var request =
                        CompactionRequest.newBuilder()
                                .setRevision(revision)
                                .setPhysical(random.nextBoolean());
                Call<?, CompactionResponse> call =
                        caller.call(KVGrpc.getCompactMethod(), request.build());
                recording.addCompaction(
                        new Call<>(
                                call.member(),
                                call.invoked(),
                                call.returned(),
                                revision,
                                call.outcome()));
            }
        };
    }

    private RoamingCaller caller() {
        return new RoamingCaller(cluster, recording, seeds.split());
    }

    private void start(int count, Supplier<Action> client) {
        for (int i = 0; i < count; i++) {
            clients.add(repeat(client.get(), () -> stopped));
        }
    }

    private Thread repeat(Action action, BooleanSupplier done) {
        return Thread.ofVirtual()
                .start(() -> {
                    try {
                        while (!done.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
                            action.run();
                        }
                    } catch (InterruptedException closed) {
                        Thread.currentThread().interrupt();
                    } catch (RuntimeException e) {
                        failure = e;
                    }
                });
    }

    /// Lets each client finish what it does. Revisions are recorded until [#close].
    public void stop() throws InterruptedException {
        stopped = true;
        for (Thread client : clients) {
            LockSupport.unpark(client);
        }
        for (Thread client : clients) {
            client.join();
        }
        if (failure != null) {
            throw new IllegalStateException("a client has failed: " + failure, failure);
        }
    }

    @Override
    public void close() {
        stopped = true;
        clients.forEach(Thread::interrupt);
        recorder.interrupt();
    }
}
