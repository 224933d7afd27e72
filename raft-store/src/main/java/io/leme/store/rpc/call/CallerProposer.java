package io.leme.store.rpc.call;

import io.leme.store.auth.CallerIdentity;
import io.leme.store.command.CallerCommand;
import io.leme.store.command.Command;
import io.leme.store.command.Login;
import io.leme.store.command.Result;
import io.leme.store.consensus.Proposer;
import io.leme.store.error.StoreErrorException;
import io.leme.store.service.CallerAuthenticator;
import java.util.concurrent.CompletableFuture;

/// Proposes commands on behalf of the current call's user while authentication is on.
public final class CallerProposer implements Proposer {
    private final Proposer proposer;
    private final CallerAuthenticator callers;

    public CallerProposer(Proposer proposer, CallerAuthenticator callers) {
        this.proposer = proposer;
        this.callers = callers;
    }

    @Override
    public CompletableFuture<Result> propose(Command command) {
        return bound().propose(command);
    }

    /// A proposer bound to the user of the current call. It may also be used when the call has
    /// moved to another thread.
    public Proposer bound() {
        if (!callers.isAuthOn()) {
            return proposer;
        }
        try {
            CallerIdentity user = CallerCredentials.caller(callers).identity();
            return command ->
                    proposer.propose(
                            command instanceof Login
                                    ? command
                                    : new CallerCommand(user.user(), user.authRevision(), command));
        } catch (StoreErrorException refused) {
            // A client whose token has ended may send it along when it logs in again.
            return command ->
                    command instanceof Login
                            ? proposer.propose(command)
                            : CompletableFuture.failedFuture(refused);
        }
    }
}
