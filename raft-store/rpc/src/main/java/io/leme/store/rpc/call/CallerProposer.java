package io.leme.store.rpc.call;

import io.leme.store.auth.CallerIdentity;
import io.leme.store.command.CallerCommand;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Login;
import io.leme.store.command.Result;
import io.leme.store.consensus.AuthoredProposer;
import io.leme.store.consensus.Proposer;
import io.leme.store.error.StoreErrorException;
import io.leme.store.fairness.Requester;
import io.leme.store.service.CallerAuthenticator;
import java.util.concurrent.CompletableFuture;

/// Proposes commands with the author of the current call, and on behalf of its user while
/// authentication is on.
public final class CallerProposer implements Proposer {
    private final AuthoredProposer proposer;
    private final CallerAuthenticator callers;
    private final Requester.Source requesters;

    public CallerProposer(
            AuthoredProposer proposer, CallerAuthenticator callers, Requester.Source requesters) {
        this.requesters = requesters;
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
        CommandAuthor author = AuthorInterceptor.current();
        if (!callers.isAuthOn()) {
            Requester requester = requesters.current("");
            return command -> proposer.propose(command, author, requester);
        }
        try {
            CallerIdentity user = CallerCredentials.caller(callers).identity();
            Requester requester = requesters.current(user.user());
            CommandAuthor authenticated =
                    user.user().isEmpty() ? author : author.withStoreUser(user.user());
            return command ->
                    proposer.propose(
                            command instanceof Login
                                    ? command
                                    : new CallerCommand(user.user(), user.authRevision(), command),
                            authenticated,
                            requester);
        } catch (StoreErrorException refused) {
            // A client whose token has ended may send it along when it logs in again.
            return command ->
                    command instanceof Login
                            ? proposer.propose(command)
                            : CompletableFuture.failedFuture(refused);
        }
    }
}
