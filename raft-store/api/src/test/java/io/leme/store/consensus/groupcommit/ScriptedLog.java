package io.leme.store.consensus.groupcommit;

import io.leme.store.command.Envelope;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.EntryLog;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/// A log whose outcomes the test decides, entry by entry.
final class ScriptedLog implements EntryLog {
    final List<Envelope> entries = new ArrayList<>();
    final CompletableFuture<Void> caughtUp = new CompletableFuture<>();

    private final Queue<CompletableFuture<Outcome>> open = new ArrayDeque<>();

    @Override
    public synchronized CompletableFuture<Outcome> submit(byte[] entry) {
        entries.addAll(EnvelopeCodec.decode(ByteBuffer.wrap(entry)));
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        open.add(outcome);
        return outcome;
    }

    @Override
    public int maxEntryBytes() {
        return 4 << 20;
    }

    @Override
    public long roundTripNanos() {
        return 0;
    }

    @Override
    public CompletableFuture<Void> caughtUp() {
        return caughtUp;
    }

    /// Ends the oldest entry that is under way.
    void end(Outcome outcome) {
        CompletableFuture<Outcome> oldest;
        synchronized (this) {
            oldest = open.remove();
        }
        oldest.complete(outcome);
    }

    synchronized int size() {
        return entries.size();
    }

    synchronized Envelope entry(int number) {
        return entries.get(number);
    }
}
