package io.leme.bench.micro;

import io.leme.store.apply.Applier;
import io.leme.store.apply.ApplyObserver;
import io.leme.store.command.Envelope;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.LogPosition;
import io.leme.store.storage.files.DurableFiles;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/// A state machine on RocksDB in a temporary directory, which is deleted on close.
final class StateMachineFixture implements AutoCloseable {
    private final Path directory;
    private final Applier applier;
    private long index;

    StateMachineFixture() throws IOException {
        directory = Files.createTempDirectory("leme-jmh-");
        applier = new Applier(directory, RocksBackend::open, ApplyObserver.NONE);
    }

    Applier applier() {
        return applier;
    }

    void apply(Envelope envelope) {
        apply(EnvelopeCodec.encode(envelope));
    }

    void apply(byte[] entry) {
        applier.apply(new LogPosition(1, index++), ByteBuffer.wrap(entry));
    }

    @Override
    public void close() throws IOException {
        applier.close();
        DurableFiles.deleteTree(directory);
    }
}
