package io.leme.bench.micro;

import io.leme.common.lifecycle.Closer;
import io.leme.store.apply.Applier;
import io.leme.store.apply.ApplyObserver;
import io.leme.store.command.Envelope;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.LogPosition;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.nio.ByteBuffer;

/// A state machine on RocksDB in a temporary directory, which the closer deletes.
final class StateMachineFixture {
    final Applier applier;
    private long index;

    StateMachineFixture(Closer closer) {
        applier =
                closer.add(
                        new Applier(
                                Microbenchmark.directory(closer),
                                RocksBackend::open,
                                ApplyObserver.NONE));
    }

    void apply(Envelope envelope) {
        apply(EnvelopeCodec.encode(envelope));
    }

    void apply(byte[] entry) {
        applier.apply(new LogPosition(1, index++), ByteBuffer.wrap(entry));
    }
}
