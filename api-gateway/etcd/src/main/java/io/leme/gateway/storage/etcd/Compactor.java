package io.leme.gateway.storage.etcd;

import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Compare;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.Kv;
import io.leme.client.kv.Operation;
import io.leme.client.kv.Txn;
import io.leme.client.kv.TxnResult;
import io.leme.machinery.workqueue.PeriodicTask;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compacts the history of the store, which would grow without limit: in each interval, the
/// revisions that were replaced or deleted more than one interval ago.
///
/// Several gateways and kube-apiservers coordinate by kube-apiserver's own protocol: the version of
/// the key `compact_rev_key` counts the compactions of all of them. A process that finds the
/// version it expects increments it, and compacts up to the revision that it recorded in its
/// previous round. A process that finds another version only records the current one, so it takes
/// over when the active process stops.
///
/// Threads: its own thread runs the rounds. A failed round is made up for by the next one.
public final class Compactor {
    static final ByteSequence KEY = ByteSequence.utf8("compact_rev_key");

    private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);

    private final Kv kv;
    private final ReadWindow window;
    private final Runnable afterRecording;
    private long knownVersion;

    /// 0 until the first round.
    private long recordedRevision;

    Compactor(Kv kv, ReadWindow window, Runnable afterRecording) {
        this.kv = kv;
        this.window = window;
        this.afterRecording = afterRecording;
    }

    /// Runs until the result is closed.
    ///
    /// @param window learns in each round where it begins
    /// @param afterRecording run in each round after the revision for the next compaction was
    ///   recorded. Watches without recent changes should then request progress, so that they never
    ///   have to resume from a compacted revision.
    public static PeriodicTask start(
            Kv kv, ReadWindow window, Duration interval, Runnable afterRecording) {
        return PeriodicTask.start(
                "compaction", interval, new Compactor(kv, window, afterRecording)::run);
    }

    /// One round.
    void run() {
        long target = recordedRevision;
        TxnResult turn =
                kv.txn(
                        Txn.when(Compare.version(KEY, Compare.Relation.EQUAL, knownVersion))
                                .then(Operation.put(KEY, ByteSequence.utf8(Long.toString(target))))
                                .otherwise(Operation.get(KEY)));
        recordedRevision = turn.revision();
        knownVersion =
                turn.succeeded()
                        ? knownVersion + 1
                        : turn.range(0).first().map(KeyValue::version).orElse(0L);
        if (!turn.succeeded()) {
            window.accept(turn.range(0));
        }
        afterRecording.run();
        if (turn.succeeded() && target > 0) {
            window.set(target);
            compact(kv, target);
        }
    }

    static void compact(Kv kv, long revision) {
        try {
            kv.compact(revision, false);
            LOG.debug("Compacted up to revision {}", revision);
        } catch (StoreException failure) {
            if (!failure.is(ErrorReason.COMPACTED)) {
                throw failure;
            }
            LOG.debug("Another process has already compacted beyond revision {}", revision);
        }
    }
}
