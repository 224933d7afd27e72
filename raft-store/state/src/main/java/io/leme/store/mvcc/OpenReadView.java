package io.leme.store.mvcc;

import io.leme.store.base.Bytes;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.Transaction;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.hash.StateHash;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Reader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Predicate;

/// A reader's reference to a [RefCountedSnapshot]. It can be closed more than once; reading it
/// after that throws. A read that is running while another thread closes the view still completes.
final class OpenReadView implements ReadView {
    private final RefCountedSnapshot shared;
    private final StatePosition position;
    private final LongAdder closedViews;
    private final AtomicBoolean closed;
    private final boolean mayWait;

    /// Takes over the caller's reference to `shared`. Closing the view increments `closedViews`.
    OpenReadView(RefCountedSnapshot shared, LongAdder closedViews) {
        this.shared = shared;
        this.closedViews = closedViews;
        this.position = shared.snapshot().position();
        this.closed = new AtomicBoolean();
        this.mayWait = true;
    }

    /// Shares the state of `other`: both are closed together.
    private OpenReadView(OpenReadView other, boolean mayWait) {
        this.shared = other.shared;
        this.closedViews = other.closedViews;
        this.position = other.position;
        this.closed = other.closed;
        this.mayWait = mayWait;
    }

    @Override
    public ReadView inMemory() {
        return new OpenReadView(this, false);
    }

    @Override
    public long revision() {
        return position.revision();
    }

    @Override
    public long compactRevision() {
        return position.compactRevision();
    }

    @Override
    public Result.Ranged range(Range range) {
        return read(snapshot -> snapshot.range(range, mayWait).run());
    }

    @Override
    public Result.Ranged range(Range range, KeySink sink) {
        return read(snapshot -> snapshot.range(range, mayWait).run(sink));
    }

    @Override
    public Result.Ranged page(Range range, KeySink sink) {
        return read(snapshot -> snapshot.range(range, mayWait).page(sink));
    }

    @Override
    public Result.TxnDone readOnly(Transaction txn) {
        return read(snapshot -> snapshot.readOnly(txn, mayWait));
    }

    @Override
    public Optional<Bytes> value(Bytes key) {
        return read(snapshot -> snapshot.value(key));
    }

    @Override
    public History history(
            Predicate<Bytes> keys, long from, long to, int maxRevisions, boolean withPrevious) {
        return read(snapshot -> snapshot.history(keys, from, to, maxRevisions, withPrevious));
    }

    @Override
    public List<Bytes> leaseKeys(long lease) {
        return read(snapshot -> snapshot.leaseKeys(lease));
    }

    @Override
    public int hashKv(long revision) {
        if (revision > position.revision()) {
            throw new StoreErrorException(StoreError.FUTURE_REVISION);
        }
        if (revision < position.compactRevision()) {
            throw new StoreErrorException(StoreError.COMPACTED);
        }
        return read(snapshot -> snapshot.hashKv(revision));
    }

    @Override
    public StateHash stateHash() {
        return read(KeySpaceSnapshot::stateHash);
    }

    @Override
    public Reader rows() {
        return read(KeySpaceSnapshot::rows);
    }

    private <T> T read(Function<KeySpaceSnapshot, T> read) {
        if (closed.get() || !shared.retain()) {
            throw new IllegalStateException("view is closed");
        }
        try {
            return read.apply(shared.snapshot());
        } finally {
            shared.release();
        }
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            closedViews.increment();
            shared.release();
        }
    }
}
