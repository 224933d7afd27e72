package io.leme.store.service;

import io.leme.store.apply.Applier;
import io.leme.store.apply.CommandAccessCheck;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Result;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnCompare;
import io.leme.store.command.TxnOperation;
import io.leme.store.command.WrappedCommand;
import io.leme.store.consensus.AuthoredProposer;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.fairness.Requester;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.range.KeyCursor;
import io.leme.store.mvcc.range.KeyReader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/// Refuses a write of a key space whose comparisons cover too much. Apply evaluates them, so all
/// writes of the cluster would wait for one tenant. The count is taken before the write, and misses
/// the keys that arrive meanwhile.
///
/// Threads: any.
public record ComparisonLimit(
        AuthoredProposer next, Applier state, Function<Requester, Executor> readers)
        implements AuthoredProposer {
    /// Apply compares this many keys in a few tenths of a second.
    private static final long MAX_KEYS = 100_000;

    /// A value counts as one more key for each so many bytes, because apply may have to read it.
    private static final int BYTES_PER_KEY = 4096;

    @Override
    public CompletableFuture<Result> propose(
            Command command, CommandAuthor author, Requester requester) {
        List<KeyInterval> ranges = new ArrayList<>(0);
        if (requester.space() != null
                && WrappedCommand.unwrap(command) instanceof Transaction txn) {
            addRanges(txn, ranges);
        }
        if (ranges.isEmpty()) {
            return next.propose(command, author, requester);
        }
        return new BoundedExecutor(readers.apply(requester))
                .submit(() -> checked(command, ranges))
                .thenCompose(same -> next.propose(same, author, requester));
    }

    private static void addRanges(TxnOperation operation, List<KeyInterval> ranges) {
        if (operation instanceof Transaction txn && !txn.hasFewKeys()) {
            txn.compares().stream()
                    .map(TxnCompare::range)
                    .filter(range -> !range.isSingle() && !range.isEmpty())
                    .forEach(ranges::add);
            txn.success().forEach(each -> addRanges(each, ranges));
            txn.failure().forEach(each -> addRanges(each, ranges));
        }
    }

    /// Checks the caller's rights first, because a refusal tells about keys.
    private Command checked(Command command, List<KeyInterval> ranges) {
        try (ReadView view = state.open()) {
            StoreErrorException.throwIfPresent(
                    new CommandAccessCheck(state.auth(), view.rows()).refusal(command));
            var keys = new KeyReader(view.rows());
            long count = 0;
            for (KeyInterval range : ranges) {
                try (KeyCursor cursor = keys.latest(range)) {
                    while (cursor.next()) {
                        count += 1 + cursor.version().valueBytes() / BYTES_PER_KEY;
                        if (count > MAX_KEYS) {
                            throw new StoreErrorException(StoreError.TOO_MUCH_AT_ONCE);
                        }
                    }
                }
            }
            return command;
        }
    }
}
