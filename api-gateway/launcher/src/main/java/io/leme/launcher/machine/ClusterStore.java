package io.leme.launcher.machine;

import static io.leme.client.kv.ByteSequence.utf8;

import io.leme.client.LemeClient;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Compare;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.Operation;
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.Txn;
import io.leme.client.maintenance.Member;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads and writes the records that the machines keep in the store, as JSON. All parts of a
/// machine share one client, which may write, and one watch.
public record ClusterStore(LemeClient client, ClusterWatch watch) {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterStore.class);
    private static final int MAX_CONFLICTS = 100;

    /// Bounds a page of objects to about 32 MB.
    private static final int PAGE_KEYS = 32;

    public ClusterStore(LemeClient client) {
        this(client, new ClusterWatch(client.watches()));
    }

    /// @param revision of its last change; 0 if the key does not exist
    record Versioned<T>(T value, long revision) {}

    /// Reads the current value when it is needed.
    public interface Source<T> {
        T read() throws IOException;
    }

    /// Computes the next record. It may be called several times.
    interface Change<T> {
        T apply(T record) throws IOException;
    }

    /// Repeats a round that uses the store. Each kind of round has a thread, because one that waits
    /// for a quorum or for a silent address must not delay the others, which have deadlines.
    public static PeriodicTask repeat(String name, Duration pause, PeriodicTask.Task round) {
        return PeriodicTask.start(name, pause, () -> attempt(name, round));
    }

    /// Ignores an outage, because the member and the gateway report it.
    static void attempt(String name, PeriodicTask.Task round) throws IOException {
        try {
            round.run();
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.INVALID_ARGUMENT) {
                throw failure;
            }
            LOG.debug("A round of {} has failed", name, failure);
        }
    }

    public Optional<String> text(String key, boolean serializable) {
        return client.kv()
                .range(single(key), RangeOptions.standard().withSerializable(serializable))
                .first()
                .map(stored -> stored.value().toUtf8());
    }

    <T extends Record> Versioned<T> read(String key, Class<T> type, T absent) throws IOException {
        return parse(client.kv().get(utf8(key)).first(), type, absent);
    }

    /// Reads with a shorter timeout than the client's.
    <T extends Record> Versioned<T> read(
            String key, Class<T> type, T absent, boolean serializable, int seconds)
            throws IOException {
        var answer =
                client.kv()
                        .rangeAsync(
                                single(key),
                                RangeOptions.standard().withSerializable(serializable));
        try {
            return parse(answer.orTimeout(seconds, TimeUnit.SECONDS).join().first(), type, absent);
        } catch (CompletionException e) {
            throw e.getCause() instanceof StoreException failure
                    ? failure
                    : new StoreException(
                            ErrorFamily.NOT_NOW, ErrorCode.DEADLINE_EXCEEDED, "no answer");
        }
    }

    <T extends Record> List<T> list(String prefix, Class<T> type) throws IOException {
        List<T> all = new ArrayList<>();
        for (KeyValue each :
                client.kv().range(KeyRange.prefix(utf8(prefix)), RangeOptions.standard()).kvs()) {
            all.add(parse(each, type));
        }
        return all;
    }

    /// The next objects below a prefix; none at its end.
    ///
    /// @param after the last key of the page before; empty for the first page
    public List<KeyValue> page(String prefix, String after) {
        var rest =
                KeyRange.between(
                        utf8(after.isEmpty() ? prefix : after + "\0"),
                        KeyRange.prefix(utf8(prefix)).end());
        return client.kv().range(rest, RangeOptions.standard().withLimit(PAGE_KEYS)).kvs();
    }

    /// Gives a key another value and leaves it its lease, unless it has changed since it was read.
    boolean replace(KeyValue old, byte[] value) {
        var keepLease = PutOptions.standard().withKeepLease(true);
        var put = Operation.put(old.key(), ByteSequence.wrap(value), keepLease);
        return writeIfUnchanged(old.key().toUtf8(), old.modRevision(), put);
    }

    public void put(String key, String text) {
        var _ = client.kv().put(utf8(key), utf8(text));
    }

    static Operation putOf(String key, Record value) throws IOException {
        return Operation.put(utf8(key), utf8(RecordJson.write(value)));
    }

    /// @return false if the key has changed since that revision, so that nothing is written
    boolean writeIfUnchanged(String key, long revision, Operation... writes) {
        return client.kv()
                .txn(Txn.when(Compare.unchangedSince(utf8(key), revision)).then(writes))
                .succeeded();
    }

    /// Changes a record by compare-and-swap, in one transaction with other writes.
    <T extends Record> T update(
            String key, Source<Versioned<T>> source, Change<T> change, Operation... others)
            throws IOException {
        for (int attempt = 0; attempt < MAX_CONFLICTS; attempt++) {
            Versioned<T> old = source.read();
            T next = change.apply(old.value());
            List<Operation> writes = new ArrayList<>(List.of(others));
            if (!next.equals(old.value())) {
                writes.add(putOf(key, next));
            }
            if (writes.isEmpty()
                    || writeIfUnchanged(key, old.revision(), writes.toArray(Operation[]::new))) {
                return next;
            }
        }
        throw new IOException("other machines keep changing " + key + "; try again");
    }

    List<Member> members() {
        return client.maintenance().members(/* linearizable= */ true);
    }

    private static <T extends Record> Versioned<T> parse(
            Optional<KeyValue> stored, Class<T> type, T absent) throws IOException {
        return stored.isEmpty()
                ? new Versioned<>(absent, 0)
                : new Versioned<>(parse(stored.get(), type), stored.get().modRevision());
    }

    static <T extends Record> T parse(KeyValue stored, Class<T> type) throws IOException {
        return RecordJson.read(stored.value().toUtf8(), type, stored.key().toUtf8());
    }

    private static KeyRange single(String key) {
        return KeyRange.single(utf8(key));
    }
}
