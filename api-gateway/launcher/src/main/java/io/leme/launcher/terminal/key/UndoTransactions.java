package io.leme.launcher.terminal.key;

import io.leme.client.LemeClient;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.kv.Author;
import io.leme.client.kv.Compare;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.Operation;
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.Txn;
import io.leme.client.kv.TxnResult;
import io.leme.launcher.terminal.api.TerminalFailure;
import java.util.ArrayList;
import java.util.List;

/// The steps of an undo in one transaction, or in several if the store refuses that.
public final class UndoTransactions {
    private static final Author AUTHOR = new Author("", "leme-undo", "", "", "");

    /// The default of `--max-txn-ops`.
    private static final int USUAL_MAX_OPERATIONS = 128;

    /// Steps with larger old and new versions are split without asking the store.
    private static final long MAX_BYTES = 32L << 20;

    private final LemeClient client;
    private final List<List<KeyTransition>> batches = new ArrayList<>();

    /// Has the store check the size and the permissions of each transaction, and writes nothing.
    ///
    /// @param steps not empty
    /// @throws StoreException if the store refuses one
    public UndoTransactions(LemeClient client, List<KeyTransition> steps) {
        this.client = client;
        split(steps);
    }

    public int count() {
        return batches.size();
    }

    /// Stops at the first transaction that fails or has a key that has changed since the plan.
    ///
    /// @param advice how to go on after a failure
    /// @return the revision of the last transaction
    /// @throws TerminalFailure which says how much was written
    public long commit(String advice) {
        int written = 0;
        long revision = 0;
        for (List<KeyTransition> batch : batches) {
            try {
                TxnResult result = client.kv().txn(guarded(batch), AUTHOR);
                if (!result.succeeded()) {
                    throw new TerminalFailure(
                            progress(written)
                                    + ", because a key has changed since the plan was made",
                            advice);
                }
                revision = result.revision();
                written += batch.size();
            } catch (StoreException failure) {
                String outcome =
                        failure.family() == ErrorFamily.UNKNOWN_OUTCOME
                                ? "%d keys were written, and %d more may have been"
                                        .formatted(written, batch.size())
                                : progress(written);
                throw new TerminalFailure(outcome + ": " + failure.text(), advice);
            }
        }
        return revision;
    }

    private String progress(int written) {
        return written == 0
                ? "nothing was written"
                : "only the first %d of %d keys were written"
                        .formatted(written, batches.stream().mapToInt(List::size).sum());
    }

    private void split(List<KeyTransition> steps) {
        if (fits(steps)) {
            batches.add(steps);
            return;
        }
        int size =
                steps.size() > USUAL_MAX_OPERATIONS
                        ? USUAL_MAX_OPERATIONS
                        : Math.ceilDiv(steps.size(), 2);
        for (int i = 0; i < steps.size(); i += size) {
            split(steps.subList(i, Math.min(steps.size(), i + size)));
        }
    }

    /// A store does not report its limits, but it checks a transaction whose condition is false.
    /// This one is never true, and no shorter than the one that it replaces.
    private boolean fits(List<KeyTransition> steps) {
        if (steps.size() > 1 && steps.stream().mapToLong(each -> each.bytes()).sum() > MAX_BYTES) {
            return false;
        }
        Txn txn = guarded(steps);
        List<Compare> never = new ArrayList<>(txn.when());
        never.set(0, Compare.unchangedSince(steps.getFirst().key(), Long.MAX_VALUE));
        try {
            client.kv().txn(new Txn(never, txn.then(), List.of()), AUTHOR);
            return true;
        } catch (StoreException failure) {
            if (steps.size() > 1 && isTooLarge(failure)) {
                return false;
            }
            throw failure;
        }
    }

    private static boolean isTooLarge(StoreException failure) {
        return failure.is(ErrorReason.TOO_MANY_OPERATIONS)
                || failure.is(ErrorReason.REQUEST_TOO_LARGE)
                || (failure.code() == ErrorCode.RESOURCE_EXHAUSTED
                        && failure.family() == ErrorFamily.REJECTED);
    }

    private static Txn guarded(List<KeyTransition> steps) {
        List<Compare> guards = new ArrayList<>();
        List<Operation> writes = new ArrayList<>();
        for (KeyTransition step : steps) {
            KeyValue present = step.before();
            KeyValue old = step.after();
            guards.add(
                    Compare.unchangedSince(
                            step.key(), present == null ? 0 : present.modRevision()));
            writes.add(
                    old == null
                            ? Operation.delete(step.key())
                            : Operation.put(
                                    step.key(),
                                    old.value(),
                                    PutOptions.standard().withLease(old.lease())));
        }
        return new Txn(guards, writes, List.of());
    }
}
