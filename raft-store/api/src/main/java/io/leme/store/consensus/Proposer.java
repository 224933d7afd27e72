package io.leme.store.consensus;

import io.leme.store.command.Command;
import io.leme.store.command.Result;
import java.util.concurrent.CompletableFuture;

/// Proposes commands to the log, many in one entry (group commit), and returns to each its own
/// result when this member has applied it.
public interface Proposer {
    /// Never blocks. The future fails with [io.leme.store.error.StoreErrorException]:
    ///
    /// - the error of a refusal ([Result.Rejected]),
    /// - REQUEST_TOO_LARGE and TOO_MANY_REQUESTS before the command reaches the log,
    /// - NO_LEADER when it was certainly not proposed,
    /// - TIMEOUT and the more specific timeouts when the outcome is unknown,
    /// - STOPPED on shutdown.
    ///
    /// It completes on a thread that may send a reply but must not be blocked.
    CompletableFuture<Result> propose(Command command);
}
