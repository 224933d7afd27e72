package io.leme.store.service;

import io.leme.store.apply.Applier;
import io.leme.store.apply.CommandAccessCheck;
import io.leme.store.base.Bytes;
import io.leme.store.command.CallerCommand;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.GrantLease;
import io.leme.store.command.LimitedSpace;
import io.leme.store.command.Put;
import io.leme.store.command.Result;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.SpaceAmounts;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.command.WrappedCommand;
import io.leme.store.consensus.AuthoredProposer;
import io.leme.store.consensus.Proposer;
import io.leme.store.error.ErrorCategory;
import io.leme.store.error.StoreErrorException;
import io.leme.store.fairness.Requester;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.range.SpaceCount;
import io.leme.store.mvcc.txn.SpaceCheck;
import io.leme.store.storage.Reader;
import io.leme.store.storage.StateFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Holds the puts of calls that name a key space to the [RewriteLimit], and adds the limits of the
/// space to their commands.
///
/// Until the state has the format for that, it checks the limits itself. That is approximate: it
/// misses the writes that were in flight at its last scan of the space, and those through other
/// members since then.
///
/// Threads: any.
public final class SpaceProposer implements AuthoredProposer {
    /// The number of calls of [#tick] after which spaces are scanned again.
    private static final int ESTIMATE_TICKS = 60;

    private static final int MAX_ESTIMATES = 10_000;

    private final AuthoredProposer proposer;
    private final Applier state;
    private final RewriteLimit rewrites;
    private final Function<Requester, Executor> readers;
    private final Supplier<CompletableFuture<?>> raise;

    /// The count of each space at its last scan, and what this member has admitted since.
    private final Map<Bytes, SpaceCount> estimates = new ConcurrentHashMap<>();

    private volatile @Nullable CompletableFuture<?> firstRaise;
    private int ticks;

    /// @param raise tries to raise the format to [StateFormat#SPACES]
    public SpaceProposer(
            AuthoredProposer proposer,
            Applier state,
            RewriteLimit rewrites,
            Function<Requester, Executor> readers,
            Supplier<CompletableFuture<?>> raise) {
        this.proposer = proposer;
        this.state = state;
        this.rewrites = rewrites;
        this.readers = readers;
        this.raise = raise;
    }

    /// Has to be called once a second.
    public void tick() {
        if (firstRaise != null && !isExact()) {
            var _ = raise.get();
        }
        if (++ticks % ESTIMATE_TICKS == 0 || estimates.size() > MAX_ESTIMATES) {
            estimates.clear();
        }
    }

    private boolean isExact() {
        return state.format() >= StateFormat.SPACES;
    }

    @Override
    public CompletableFuture<Result> propose(
            Command command, CommandAuthor author, Requester requester) {
        LimitedSpace space = requester.space();
        List<Put> puts =
                space != null && WrappedCommand.unwrap(command) instanceof TxnOperation write
                        ? write.puts()
                        : List.of();
        if (space == null || puts.isEmpty()) {
            return proposer.propose(command, author, requester);
        }
        Proposer next = each -> proposer.propose(withCallerOf(command, each), author, requester);
        Command own = command instanceof CallerCommand caller ? caller.command() : command;
        var limited = new WrappedCommand.InSpace(space, own);
        if (isExact() && !keepsAValue(puts)) {
            return metered(space, bytes(puts, 0), () -> next.propose(limited));
        }
        var reads = new BoundedExecutor(readers.apply(requester));
        return raised().thenCompose(_ -> {
            boolean exact = isExact();
            return reads.submit(() -> read(withCallerOf(command, limited), limited, exact))
                    .thenCompose(count ->
                            metered(
                                    space,
                                    bytes(puts, count.largestBytes()),
                                    () -> exact ? next.propose(limited) : inOldFormat(own, next)));
        });
    }

    /// Writes wait for the first attempt, so that the limits of a new cluster are exact at once.
    private synchronized CompletableFuture<?> raised() {
        if (firstRaise == null) {
            firstRaise =
                    isExact()
                            ? CompletableFuture.completedFuture(null)
                            : raise.get().handle((_, _) -> null);
        }
        return firstRaise;
    }

    private static Command withCallerOf(Command original, Command command) {
        return original instanceof CallerCommand(String user, long authRevision, _)
                ? new CallerCommand(user, authRevision, command)
                : command;
    }

    /// The old format has no command for a lease with its key, so that takes two.
    private static CompletableFuture<Result> inOldFormat(Command command, Proposer next) {
        if (!(command instanceof WrappedCommand.WithLease(GrantLease grant, Transaction txn))) {
            return next.propose(command);
        }
        return next.propose(grant).thenCompose(_ -> settle(grant, next.propose(txn), next));
    }

    /// Revokes a lease that has not got its key.
    private static CompletableFuture<Result> settle(
            GrantLease grant, CompletableFuture<Result> put, Proposer next) {
        return put.exceptionally(_ -> new Result.Done(0))
                .thenCompose(result -> {
                    if (result instanceof Result.TxnDone done && done.succeeded()) {
                        return CompletableFuture.completedFuture(
                                new Result.LeaseGranted(
                                        done.revision(), grant.id(), grant.ttlSeconds()));
                    }
                    return next.propose(new RevokeLease(grant.id())).thenCompose(_ -> put);
                });
    }

    private static boolean keepsAValue(List<Put> puts) {
        for (Put put : puts) {
            if (put.ignoreValue()) {
                return true;
            }
        }
        return false;
    }

    /// The most that puts add to the history. One that keeps its value stores it again.
    private static long bytes(List<Put> puts, long largestBytes) {
        long bytes = 0;
        for (Put put : puts) {
            bytes += put.key().length() + (put.ignoreValue() ? largestBytes : put.value().length());
        }
        return bytes;
    }

    /// @param asCaller has its permissions checked first, because a refusal reveals the usage
    private SpaceCount read(Command asCaller, WrappedCommand.InSpace limited, boolean exact) {
        try (ReadView view = state.open()) {
            Reader rows = view.rows();
            StoreErrorException.throwIfPresent(
                    new CommandAccessCheck(state.auth(), rows).refusal(asCaller));
            return exact
                    ? SpaceCount.of(limited.space().prefix(), rows)
                    : admit(limited.space(), limited.write(), rows);
        }
    }

    /// An estimate misses deletions, so only a new scan refuses a write.
    private SpaceCount admit(LimitedSpace space, TxnOperation write, Reader rows) {
        SpaceCount known = estimates.get(space.prefix());
        SpaceCount count = known != null ? known : SpaceCount.of(space.prefix(), rows);
        try {
            SpaceAmounts growth =
                    new SpaceCheck(space, count.used(), new KeyReader(rows)).growth(write);
            return estimates.compute(
                    space.prefix(),
                    (_, latest) -> grown(known == null || latest == null ? count : latest, growth));
        } catch (StoreErrorException refused) {
            if (known == null) {
                throw refused;
            }
            estimates.remove(space.prefix());
            return admit(space, write, rows);
        }
    }

    private static SpaceCount grown(SpaceCount count, SpaceAmounts growth) {
        return new SpaceCount(
                count.used().plus(growth), Math.max(count.largestBytes(), growth.bytes()));
    }

    private CompletableFuture<Result> metered(
            LimitedSpace space, long bytes, Supplier<CompletableFuture<Result>> write) {
        try {
            rewrites.take(space, bytes);
        } catch (StoreErrorException refused) {
            return CompletableFuture.failedFuture(refused);
        }
        CompletableFuture<Result> proposal = write.get();
        var _ =
                proposal.whenComplete((result, failure) -> {
                    if (failure == null ? !hasPut(result) : isRefusal(failure)) {
                        rewrites.giveBack(space, bytes);
                    }
                });
        return proposal;
    }

    private static boolean hasPut(Result result) {
        return result instanceof Result.TxnDone txn
                ? txn.responses().stream().anyMatch(SpaceProposer::hasPut)
                : result instanceof Result.PutDone || result instanceof Result.LeaseGranted;
    }

    private static boolean isRefusal(Throwable failure) {
        return StoreErrorException.causeOf(failure) instanceof StoreErrorException known
                && known.error().family() != ErrorCategory.UNKNOWN_OUTCOME;
    }
}
