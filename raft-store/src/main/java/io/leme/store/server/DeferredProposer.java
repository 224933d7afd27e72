package io.leme.store.server;

import io.leme.store.command.Command;
import io.leme.store.command.Result;
import io.leme.store.consensus.Proposer;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A proposer that can be passed on before the log is open. Until [#join] it fails with NO_LEADER.
final class DeferredProposer implements Proposer {
    private volatile @Nullable Proposer proposer;

    public void join(Proposer opened) {
        proposer = opened;
    }

    @Override
    public CompletableFuture<Result> propose(Command command) {
        Proposer known = proposer;
        return known == null
                ? CompletableFuture.failedFuture(new StoreErrorException(StoreError.NO_LEADER))
                : known.propose(command);
    }
}
