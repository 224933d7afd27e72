package io.leme.store.mvcc.txn;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Envelope;
import io.leme.store.command.Result;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.error.StoreError;
import io.leme.store.lease.LeaseTable;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.range.MemoryLimit;
import io.leme.store.mvcc.revision.OmittedEvents;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A command that deletes more than the [MemoryLimit] allows, from format 7 on. It makes one
/// revision, which is written in parts after the batch of its entry, and is published with the last
/// part. Two rows in [Table#META] let a member go on after a crash.
///
/// The row `deletion` holds an envelope with the author and one command: the revocation of a lease,
/// or a transaction whose first branch has the operations to run. The row `deletion.next` holds the
/// index of the next operation and the next sub revision, in base 128.
public final class LargeDeletion {
    /// A part ends with the key that reaches this size. The number is frozen, because the stamp of
    /// the revision counts the events of the first part.
    public static final int PART_BYTES = 4 << 20;

    private static final Bytes COMMAND = Bytes.utf8("deletion");
    private static final Bytes PROGRESS = Bytes.utf8("deletion.next");

    private final Command command;
    private final CommandAuthor author;
    private final ResultBuilder outcome;
    private final List<Result> results = new ArrayList<>();
    private final OmittedEvents events = new OmittedEvents();
    private long resultBytes;
    private int nextOperation;
    private long nextSub;

    /// The keys of the current operation below this one are deleted.
    private Bytes nextKey = Bytes.EMPTY;

    private long deletedKeys;

    /// Builds the result of the command from those of its operations.
    @FunctionalInterface
    interface ResultBuilder {
        Result of(long revision, List<Result> results);
    }

    private LargeDeletion(Command command, CommandAuthor author, ResultBuilder outcome) {
        this.command = command;
        this.author = author;
        this.outcome = outcome;
    }

    static LargeDeletion begin(
            Command command, CommandAuthor author, ResultBuilder outcome, IndexedBatch rows) {
        var envelope = new Envelope(0, 0, Envelope.UNKNOWN_TIME, List.of(command), List.of(author));
        rows.put(Table.META, COMMAND, Bytes.wrap(EnvelopeCodec.encode(envelope)));
        return new LargeDeletion(command, author, outcome);
    }

    /// The deletion that a crash has interrupted, for whose result nobody waits.
    public static Optional<LargeDeletion> unfinished(Reader rows) {
        Bytes row = rows.get(Table.META, COMMAND);
        if (row == null) {
            return Optional.empty();
        }
        Envelope envelope = EnvelopeCodec.decode(row.toBuffer()).getFirst();
        var deletion =
                new LargeDeletion(
                        envelope.commands().getFirst(),
                        envelope.authors().getFirst(),
                        (revision, _) -> new Result.Done(revision));
        Bytes progress = rows.get(Table.META, PROGRESS);
        if (progress != null) {
            var input = new ByteInput(progress);
            deletion.nextOperation = Math.toIntExact(input.varint());
            deletion.nextSub = input.varint();
        }
        return Optional.of(deletion);
    }

    /// Whether the lease's keys need a large deletion to be removed in one revision.
    public static boolean isNeededFor(long lease, Reader rows) {
        return !AttachedKeys.forEachWithinLimit(rows, new KeyReader(rows), lease, (_, _) -> {});
    }

    public OmittedEvents events() {
        return events;
    }

    public boolean isDone() {
        return nextOperation == (command instanceof Transaction txn ? txn.success().size() : 1);
    }

    public Result result(long revision) {
        return resultBytes > MemoryLimit.RESULT_BYTES
                ? new Result.Rejected(StoreError.RESULT_TOO_LARGE)
                : outcome.of(revision, results);
    }

    /// Only the first event of a revision records the author.
    CommandAuthor authorOfNextPart() {
        return nextSub == 0 ? author : CommandAuthor.NONE;
    }

    void writePart(IndexedBatch rows, KeyReader keys, Mutation mutation) {
        mutation.continueAt(nextSub);
        mutation.omitEvents(events);
        mutation.limitResult(MemoryLimit.RESULT_BYTES - resultBytes);
        boolean ended =
                command instanceof Transaction txn
                        ? run(txn.success().get(nextOperation), keys, mutation)
                        : revokePart(((RevokeLease) command).id(), rows, keys, mutation);
        nextSub = mutation.nextSub();
        resultBytes += mutation.resultBytes();
        if (ended) {
            nextOperation++;
            nextKey = Bytes.EMPTY;
            deletedKeys = 0;
        }
        if (isDone()) {
            rows.delete(Table.META, COMMAND);
            rows.delete(Table.META, PROGRESS);
        } else {
            var progress = new ArrayOutput(Long.BYTES);
            progress.varint(nextOperation);
            progress.varint(nextSub);
            rows.put(Table.META, PROGRESS, progress.toBytes());
        }
    }

    /// @return whether the operation has ended
    private boolean run(TxnOperation operation, KeyReader keys, Mutation mutation) {
        if (!(operation instanceof DeleteRange delete)
                || !delete.mayBeLarge()
                || delete.range().isEmpty()) {
            results.add(new OperationExecutor(keys, mutation).run(operation));
            return true;
        }
        KeyInterval range = delete.range();
        var part =
                DeletionPart.ofRange(
                        keys, nextKey.isEmpty() ? range : new KeyInterval(nextKey, range.end()));
        boolean ended = delete(part, mutation);
        if (ended) {
            results.add(new Result.Deleted(mutation.revisionSoFar(), deletedKeys, List.of()));
        }
        return ended;
    }

    private boolean revokePart(long lease, IndexedBatch rows, KeyReader keys, Mutation mutation) {
        boolean ended =
                delete(DeletionPart.ofLease(rows, keys, lease, nextKey, Long.MAX_VALUE), mutation);
        if (ended) {
            new LeaseTable(rows).remove(lease);
        }
        return ended;
    }

    /// @return whether the part is the last one
    private boolean delete(DeletionPart part, Mutation mutation) {
        part.versions.forEach(mutation::delete);
        deletedKeys += part.versions.size();
        if (!part.hasRoom()) {
            nextKey = part.lastKey();
        }
        return part.hasRoom();
    }
}
