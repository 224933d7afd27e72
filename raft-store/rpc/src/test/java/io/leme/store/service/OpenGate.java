package io.leme.store.service;

import io.leme.store.consensus.ReadIndex;
import java.util.concurrent.CompletableFuture;

/// Nobody has to be asked.
public final class OpenGate implements ReadIndex {
    @Override
    public CompletableFuture<Void> await() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> confirmLeadership() {
        return CompletableFuture.completedFuture(null);
    }
}
