package io.leme.store.service;

import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Result;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.command.WrappedCommand;
import io.leme.store.consensus.AuthoredProposer;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.fairness.Requester;
import io.leme.store.storage.StateFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Proposes a deletion again that was refused as too large, after raising the format to one that
/// allows it. So a cluster that never deletes that much can go back to an earlier release.
///
/// @param format that of the state
/// @param raise tries to raise it to [StateFormat#LARGE_DELETIONS], which all members must agree to
public record LargeDeletionProposer(
        AuthoredProposer proposer, LongSupplier format, Supplier<CompletableFuture<?>> raise)
        implements AuthoredProposer {

    @Override
    public CompletableFuture<Result> propose(
            Command command, CommandAuthor author, Requester requester) {
        if (!mayBeLarge(command) || isAllowed() || mayReturnMuch(command)) {
            return proposer.propose(command, author, requester);
        }
        Supplier<CompletableFuture<Result>> attempt =
                () -> proposer.propose(command, author, requester);
        CompletableFuture<Result> first = attempt.get();
        return ContinuedProposal.of(
                first, first.exceptionallyCompose(failure -> retry(failure, attempt)));
    }

    private CompletableFuture<Result> retry(
            Throwable failure, Supplier<CompletableFuture<Result>> attempt) {
        CompletableFuture<Result> failed = CompletableFuture.failedFuture(failure);
        if (StoreErrorException.causeOf(failure) instanceof StoreErrorException refused
                && refused.error() == StoreError.TOO_MUCH_AT_ONCE) {
            return raise.get()
                    .handle((_, _) -> isAllowed())
                    .thenCompose(allowed -> allowed ? attempt.get() : failed);
        }
        return failed;
    }

    private boolean isAllowed() {
        return format.getAsLong() >= StateFormat.LARGE_DELETIONS;
    }

    private static boolean mayBeLarge(Command command) {
        return switch (command) {
            case WrappedCommand wrapped -> mayBeLarge(wrapped.command());
            case DeleteRange delete -> delete.mayBeLarge();
            case Transaction txn -> mayBeLarge(txn.success()) || mayBeLarge(txn.failure());
            default -> command instanceof RevokeLease;
        };
    }

    /// Whether the command may have been refused for the size of its results, in which case raising
    /// the format does not help.
    private static boolean mayReturnMuch(Command command) {
        return switch (command) {
            case WrappedCommand wrapped -> mayReturnMuch(wrapped.command());
            case DeleteRange delete -> delete.prevKv() && !delete.hasFewKeys();
            case Transaction txn ->
                    Stream.concat(txn.success().stream(), txn.failure().stream())
                            .anyMatch(each ->
                                    each instanceof Command inner
                                            ? mayReturnMuch(inner)
                                            : !each.hasFewKeys());
            default -> false;
        };
    }

    private static boolean mayBeLarge(List<TxnOperation> branch) {
        for (TxnOperation operation : branch) {
            if (operation instanceof Command command && mayBeLarge(command)) {
                return true;
            }
        }
        return false;
    }
}
