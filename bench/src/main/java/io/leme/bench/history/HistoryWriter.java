package io.leme.bench.history;

import io.leme.client.LemeClient;
import io.leme.client.history.Locator;
import io.leme.client.history.Moment;
import io.leme.client.kv.Author;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Operation;
import io.leme.client.kv.Txn;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.body.StoredPods;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

/// Writes a history, one revision with its author for each change. So many writes are in flight
/// that the store commits them in large batches.
///
/// Each pod has a *slot*. Those in the even slots live from the beginning to the end; the others
/// are replaced at random. All other changes restart the container of a random pod.
final class HistoryWriter {
    static final int IN_FLIGHT = 1_000;
    private static final int PROGRESS_CHANGES = 250_000;

    /// The times in the pods advance as they would at 100 changes a second.
    private static final int MILLIS_PER_CHANGE = 10;

    private static final int LOGGED_PODS = 50;

    private final LemeClient store;
    private final WrittenHistory.Size plan;
    private final List<StoredPods> templates;
    private final SplittableRandom random = new SplittableRandom(1);
    private final Semaphore room = new Semaphore(IN_FLIGHT);
    private final Instant start = Instant.now();

    /// By slot: the number of its pod, and its last write.
    private final long[] pods;

    private final List<CompletableFuture<?>> writes;
    private long nextPod;
    private long written;

    HistoryWriter(LemeClient store, WrittenHistory.Size plan, List<StoredPods> templates) {
        this.store = store;
        this.plan = plan;
        this.templates = templates;
        this.pods = new long[plan.pods()];
        this.writes =
                new ArrayList<>(
                        Collections.nCopies(plan.pods(), CompletableFuture.completedFuture(0)));
    }

    WrittenHistory write() throws IOException, InterruptedException {
        for (int slot = 0; slot < pods.length; slot++) {
            create(slot);
        }
        Moment first = flush();
        written = 0;
        long reported = 0;
        while (written < plan.changes()) {
            change();
            if (written - reported >= PROGRESS_CHANGES) {
                reported = written;
                System.err.println("%,d of %,d changes".formatted(written, plan.changes()));
            }
        }
        Moment last = flush();
        return new WrittenHistory(
                plan,
                first.revision(),
                last.revision(),
                last.historyBytes() - first.historyBytes(),
                Duration.between(start, Instant.now()).toSeconds(),
                lastingPods());
    }

    private void change() throws IOException, InterruptedException {
        // A replacement is two changes.
        if (random.nextInt(100 - plan.turnoverPercent()) < plan.turnoverPercent()) {
            int slot = random.nextInt(pods.length / 2) * 2 + 1;
            send(slot, Operation.delete(key(slot)), "delete");
            create(slot);
        } else {
            put(random.nextInt(pods.length), "patch");
        }
    }

    private void create(int slot) throws IOException, InterruptedException {
        pods[slot] = nextPod++;
        put(slot, "create");
    }

    private void put(int slot, String verb) throws IOException, InterruptedException {
        byte[] value =
                template(slot)
                        .value(pods[slot], start.plusMillis(written * MILLIS_PER_CHANGE), random);
        send(slot, Operation.put(key(slot), ByteSequence.wrap(value)), verb);
    }

    /// Waits for the last write of the slot, because writes in flight have no order.
    private void send(int slot, Operation change, String verb)
            throws IOException, InterruptedException {
        await(slot);
        room.acquire();
        var author =
                new Author(
                        "system:node:" + ReplicaSetPods.nodeName(slot % 100),
                        "kubelet/v1.37.0",
                        verb,
                        new UUID(random.nextLong(), random.nextLong()).toString(),
                        "");
        writes.set(
                slot,
                store.kv().txnAsync(Txn.of(change), author).whenComplete((_, _) -> room.release()));
        written++;
    }

    private void await(int slot) throws IOException, InterruptedException {
        try {
            writes.get(slot).get();
        } catch (ExecutionException e) {
            throw new IOException("the store has refused a change: " + e.getCause(), e);
        }
    }

    private Moment flush() throws IOException, InterruptedException {
        for (int slot = 0; slot < pods.length; slot++) {
            await(slot);
        }
        return store.history().locate(Locator.newest()).newest();
    }

    private List<WrittenHistory.Pod> lastingPods() {
        return IntStream.iterate(0, slot -> slot < pods.length, slot -> slot + 2)
                .limit(LOGGED_PODS)
                .mapToObj(slot ->
                        new WrittenHistory.Pod(
                                template(slot).namespace(),
                                template(slot).owner().name(pods[slot])))
                .toList();
    }

    private ByteSequence key(int slot) {
        StoredPods template = template(slot);
        return ByteSequence.utf8(
                "/registry/pods/" + template.namespace() + "/" + template.owner().name(pods[slot]));
    }

    private StoredPods template(int slot) {
        return templates.get(slot / 2 % templates.size());
    }
}
