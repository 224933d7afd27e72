package io.leme.store.consensus.groupcommit;

import io.leme.store.base.Ticker;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Envelope;
import io.leme.store.telemetry.CallStages;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// A log entry whose commands have no results yet. Guarded by the lock of [GroupCommit].
final class InFlightEntry {
    final long sequence;
    final List<Proposal> proposals;

    /// When its commands left for the first time.
    final long leftNanos;

    long applyingNanos = CallStages.NEVER;
    long appliedNanos = CallStages.NEVER;

    /// Is set while the [WriteScheduler] counts it as in flight.
    WriteScheduler.@Nullable Batch<Proposal> slot;

    /// False while it waits to be sent again.
    boolean submitted = true;

    /// Whether it is unknown if the entry is in the log.
    boolean uncertain;

    /// Used by the apply thread alone.
    private long executedNanos;

    InFlightEntry(long sequence, WriteScheduler.Batch<Proposal> batch) {
        this.sequence = sequence;
        this.proposals = batch.writes();
        this.leftNanos = batch.leftNanos();
        this.slot = batch;
    }

    /// Starts to time the commands. Apply calls the returned consumer with the index of each
    /// command that it has executed.
    IntConsumer timer(Ticker ticker) {
        executedNanos = ticker.nanos();
        return index -> {
            long nowNanos = ticker.nanos();
            proposals.get(index).applyNanos = nowNanos - executedNanos;
            executedNanos = nowNanos;
        };
    }

    /// Needs no lock.
    ///
    /// @param timeMillis [Envelope#NO_TIME] for an envelope without time and authors
    Envelope envelope(long origin, long timeMillis) {
        var commands = new Command[proposals.size()];
        var authors = new CommandAuthor[commands.length];
        for (int i = 0; i < commands.length; i++) {
            commands[i] = proposals.get(i).command();
            authors[i] =
                    timeMillis == Envelope.NO_TIME ? CommandAuthor.NONE : proposals.get(i).author();
        }
        return new Envelope(origin, sequence, timeMillis, List.of(commands), List.of(authors));
    }
}
