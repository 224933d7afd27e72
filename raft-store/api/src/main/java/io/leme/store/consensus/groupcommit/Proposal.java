package io.leme.store.consensus.groupcommit;

import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Result;
import io.leme.store.command.TxnOperation;
import io.leme.store.command.WrappedCommand;
import io.leme.store.error.StoreErrorException;
import io.leme.store.fairness.Requester;
import io.leme.store.telemetry.CallStages;
import io.leme.store.telemetry.StageRecorder;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/// A command on its way through [GroupCommit], and the future of its caller.
final class Proposal extends Write<Result> implements StageRecorder {
    private final Command command;
    private final CommandAuthor author;
    private final Executor executor;
    private final Lock lock;
    private @Nullable InFlightEntry entry;

    /// @param bytes encoded size of the command and its author
    /// @param executor completes the future
    /// @param lock guards the entry
    Proposal(
            Command command,
            CommandAuthor author,
            Requester requester,
            int bytes,
            Executor executor,
            long createdNanos,
            Lock lock) {
        super(
                bytes,
                1,
                requester,
                WriteLane.of(command, bytes - author.encoded().length()),
                createdNanos);
        this.command = command;
        this.author = author;
        this.executor = executor;
        this.lock = lock;
    }

    Command command() {
        return command;
    }

    CommandAuthor author() {
        return author;
    }

    /// Whether this is a change of keys whose call has ended. Other commands may outlive their
    /// call, as the alarm does that a refused write raises.
    boolean isAbandoned() {
        return WrappedCommand.unwrap(command) instanceof TxnOperation && requester.isCancelled();
    }

    Executor executor() {
        return executor;
    }

    /// Completes with the result, or fails with the error of a rejected command.
    void answer(Result result) {
        if (result instanceof Result.Rejected rejected) {
            completeExceptionally(new StoreErrorException(rejected.error(), rejected.facts()));
        } else {
            complete(result);
        }
    }

    /// Called under the lock when the command leaves in this entry.
    void setEntry(InFlightEntry leaving) {
        entry = leaving;
    }

    @Override
    public List<CallStages.Stage> stages(long beganNanos, long endedNanos) {
        lock.lock();
        try {
            CallStages stages =
                    new CallStages(beganNanos, endedNanos).then("checked", createdNanos);
            return entry == null
                    ? stages.last("queued")
                    : stages.then("queued", entry.leftNanos)
                            .then("replicated", entry.applyingNanos)
                            .then("applied", entry.appliedNanos)
                            .last("answered");
        } finally {
            lock.unlock();
        }
    }
}
