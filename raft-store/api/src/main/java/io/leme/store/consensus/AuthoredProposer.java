package io.leme.store.consensus;

import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Result;
import io.leme.store.fairness.Requester;
import java.util.concurrent.CompletableFuture;

/// A [Proposer] that also records who has caused a command.
public interface AuthoredProposer extends Proposer {
    /// As [#propose(Command)]. The author is dropped while the state has no format with stamps, and
    /// does not count towards the size of the request.
    CompletableFuture<Result> propose(Command command, CommandAuthor author, Requester requester);

    /// Proposes for the member itself, whose commands are never held back.
    default CompletableFuture<Result> propose(Command command, CommandAuthor author) {
        return propose(command, author, Requester.MEMBER);
    }

    @Override
    default CompletableFuture<Result> propose(Command command) {
        return propose(command, CommandAuthor.NONE);
    }
}
