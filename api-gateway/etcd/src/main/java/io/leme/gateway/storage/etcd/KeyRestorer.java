package io.leme.gateway.storage.etcd;

import static io.leme.gateway.storage.etcd.EtcdKeySpace.call;

import io.leme.client.LemeClient;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.Operation;
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.Txn;
import io.leme.client.watch.WatchEvent;
import io.leme.gateway.storage.etcd.KeyJournal.Difference;
import io.leme.gateway.storage.keyed.StorageFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Opens [KeyJournal]s of the gateway's keys, and writes their saved values back as new revisions.
/// Values are not decoded, so encrypted ones come back as they were.
///
/// The Leases of nodes and gateways are left as they are, because old renewal times would make them
/// look dead.
///
/// Failures are [StorageFailure]s.
public final class KeyRestorer {
    /// Within the store's default limits of a transaction.
    private static final int MAX_OPERATIONS = 128;

    private static final int MAX_BYTES = 1 << 20;
    private static final Duration JOURNAL_WAIT = Duration.ofSeconds(20);

    private final LemeClient client;
    private final ByteSequence objects;
    private final ByteSequence applications;
    private final SharedLeases leases;

    /// Exists during a restore. Its creation shows when a journal has all earlier changes, and its
    /// deletion gives even a restore without differences a revision of its own.
    private final ByteSequence marker;

    private final ByteSequence masterLeases;
    private final List<ByteSequence> heartbeats;

    /// @param prefix of all keys, in the place of `/registry`
    /// @param applications the prefix of the keys of applications, which keep their leases
    /// @param ttl of restored objects that had a lease, which may have expired since
    public KeyRestorer(
            LemeClient client,
            String prefix,
            String applications,
            Duration ttl,
            LongSupplier nanoTime) {
        this.client = client;
        this.objects = ByteSequence.utf8(prefix + "/");
        this.applications = ByteSequence.utf8(applications);
        this.leases =
                new SharedLeases(
                        seconds -> client.leases().grant(seconds).id(), nanoTime, ttl, ttl);
        this.marker = ByteSequence.utf8(prefix + "/reset");
        this.masterLeases = ByteSequence.utf8(prefix + "/masterleases/");
        this.heartbeats =
                List.of(
                        ByteSequence.utf8(prefix + "/leases/kube-node-lease/"),
                        ByteSequence.utf8(prefix + "/leases/kube-system/apiserver-"));
    }

    /// The present revision of the store.
    public long revision() {
        return call(() -> client.kv().get(marker).revision());
    }

    /// @param memory gets the bytes by which the journal has grown or shrunk, and says whether it
    ///   may keep that size
    public KeyJournal save(long revision, LongPredicate memory) {
        var journal =
                new KeyJournal(
                        revision, this::isIgnored, key -> key.startsWith(applications), memory);
        journal.follow(client.watches(), KeyRange.all());
        return journal;
    }

    private boolean isIgnored(WatchEvent event) {
        ByteSequence key = event.kv().key();
        boolean renewal = event.type() == WatchEvent.Type.PUT && !event.isCreate();
        return !(key.startsWith(objects) || key.startsWith(applications))
                || key.equals(marker)
                || key.startsWith(masterLeases)
                || (renewal && heartbeats.stream().anyMatch(key::startsWith));
    }

    /// The result of a restore.
    ///
    /// @param revision at which it was complete
    /// @param keys how many differed
    public record Restored(long revision, int keys) {}

    /// Nobody else may write meanwhile. After a failure, another call completes the work.
    ///
    /// @param prepare gets each key of an application that differs, and its saved state if it had
    ///   one; says whether to restore it
    public Restored restore(
            KeyJournal journal, BiPredicate<ByteSequence, @Nullable KeyValue> prepare)
            throws InterruptedException {
        long begin = call(() -> client.kv().put(marker, ByteSequence.empty()).revision());
        List<Difference> differences;
        try {
            differences = journal.differencesAt(begin, JOURNAL_WAIT);
        } catch (StorageFailure lost) {
            call(() -> client.kv().delete(marker));
            throw lost;
        }
        List<Operation> deletes = new ArrayList<>();
        List<Operation> puts = new ArrayList<>();
        for (Difference each : differences) {
            KeyValue saved = each.saved();
            boolean ofApplication = each.key().startsWith(applications);
            if (ofApplication && !call(() -> prepare.test(each.key(), saved))) {
                continue;
            }
            if (each.hasNewObject()) {
                deletes.add(Operation.delete(each.key()));
            }
            if (saved != null) {
                long lease =
                        saved.lease() == 0 || ofApplication ? saved.lease() : call(leases::next);
                puts.add(
                        Operation.put(
                                each.key(), saved.value(), PutOptions.standard().withLease(lease)));
            }
        }
        puts.add(Operation.delete(marker));
        write(deletes);
        return new Restored(write(puts), differences.size());
    }

    /// @return the revision of the last transaction; 0 if there is none
    private long write(List<Operation> operations) {
        long revision = 0;
        int from = 0;
        while (from < operations.size()) {
            int to = from + 1;
            long bytes = bytes(operations.get(from));
            while (to < operations.size()
                    && to - from < MAX_OPERATIONS
                    && bytes + bytes(operations.get(to)) <= MAX_BYTES) {
                bytes += bytes(operations.get(to++));
            }
            var txn = new Txn(List.of(), operations.subList(from, to), List.of());
            revision = call(() -> client.kv().txn(txn, EtcdKeySpace.author()).revision());
            from = to;
        }
        return revision;
    }

    private static long bytes(Operation operation) {
        return operation instanceof Operation.Put put ? put.key().size() + put.value().size() : 0;
    }
}
