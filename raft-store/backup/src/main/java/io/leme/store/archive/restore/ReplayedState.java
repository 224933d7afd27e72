package io.leme.store.archive.restore;

import io.leme.common.file.DurableFiles;
import io.leme.store.apply.Applier;
import io.leme.store.apply.ApplyObserver;
import io.leme.store.archive.format.BadPieceException;
import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.LogSegment;
import io.leme.store.archive.format.Pieces;
import io.leme.store.archive.format.SegmentName;
import io.leme.store.base.Bytes;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Envelope;
import io.leme.store.command.FollowChange;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.Result;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.CommittedEntry;
import io.leme.store.consensus.LogPosition;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.Stamps;
import io.leme.store.mvcc.hash.StateHash;
import io.leme.store.mvcc.revision.RevisionStamp;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.files.StateDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A base, unpacked into a directory of its own, to which log entries are applied. Closing it
/// deletes the directory.
final class ReplayedState implements AutoCloseable {
    private final Path root;
    private final Path current;

    /// A checkpoint from before the revision that a standby has last received in parts.
    private final Path whole;

    private final BackendFactory backends;
    private final Results results = new Results();
    private Applier applier;

    private ReplayedState(Path root, BackendFactory backends) {
        this.root = root;
        this.current = new StateDirectory(root).current();
        this.whole = root.resolve("whole");
        this.backends = backends;
        this.applier = new Applier(root, backends, results);
    }

    /// @param parent in which the directory is made
    /// @throws BadPieceException when the base can't be used
    static ReplayedState unpack(Pieces pieces, BaseName base, Path parent, BackendFactory backends)
            throws IOException {
        Path root = Files.createTempDirectory(parent, "replay-");
        ReplayedState state;
        LogPosition named;
        try {
            named =
                    pieces.unpackBase(
                            base, Files.createDirectory(new StateDirectory(root).current()));
            backends.openVerified(new StateDirectory(root).current()).close();
            state = new ReplayedState(root, backends);
        } catch (IOException | RuntimeException failure) {
            DurableFiles.deleteTree(root);
            if (failure instanceof StorageException) {
                throw new BadPieceException(
                        base.toString(), "cannot be opened: " + failure.getMessage());
            }
            throw failure;
        }
        if (!state.applied().equals(named) || state.position().revision() != base.revision()) {
            state.close();
            throw new BadPieceException(
                    base.toString(), "holds a state that does not match its name");
        }
        return state;
    }

    StatePosition position() {
        return applier.position();
    }

    LogPosition applied() {
        return applier.applied();
    }

    boolean isFollower() {
        return applier.follow().state().isFollower();
    }

    StateHash hash() {
        return applier.stateHash();
    }

    /// The time of the current revision; [Envelope#NO_TIME] if it has none.
    long revisionMillis() {
        try (ReadView view = applier.open()) {
            return new Stamps(view)
                    .of(view.revision())
                    .filter(stamp -> !stamp.isLate())
                    .map(RevisionStamp::timeMillis)
                    .orElse(Envelope.NO_TIME);
        }
    }

    /// The entries of a segment that follow this state.
    ///
    /// @throws BadPieceException when the segment is of another log
    List<CommittedEntry> next(SegmentName name, LogSegment segment) throws BadPieceException {
        if (!segment.continues(applied())) {
            throw new BadPieceException(
                    name.toString(),
                    "does not continue entry %d of term %d"
                            .formatted(applied().index(), applied().term()));
        }
        return segment.after(applied().index());
    }

    /// What the clock showed for an entry. Its revisions get a later time if the state has one.
    static long timeOf(CommittedEntry entry) {
        return Envelope.timeOfEntry(envelopes(entry), Envelope.NO_TIME);
    }

    void apply(CommittedEntry entry) {
        if (applier.follow().state().isFollower()
                && applier.follow().isComplete()
                && commands(envelopes(entry)).anyMatch(ReplayedState::isPart)) {
            DurableFiles.deleteTree(whole);
            applier.checkpointUnverified(whole);
        }
        entry.applyTo(applier);
    }

    private static boolean isPart(Command command) {
        return command instanceof FollowChange.Copy(_, FollowChange.Events events)
                && !events.complete();
    }

    /// Goes back to what clients saw, if only a part of the last revision was applied.
    void dropIncompleteRevision() {
        if (!applier.follow().isComplete()) {
            returnTo(whole);
        }
    }

    private void returnTo(Path checkpoint) {
        applier.close();
        DurableFiles.deleteTree(current);
        DurableFiles.move(checkpoint, current);
        applier = new Applier(root, backends, results);
    }

    /// Applies an entry, but none of its commands after the one that makes `revision`.
    ///
    /// Only running the commands shows which one that is, and running them one by one could give
    /// other results, because an entry has a limit of memory. So the whole entry is applied, and if
    /// it went too far, its beginning is applied to a checkpoint from before.
    void applyUpTo(CommittedEntry entry, long revision) {
        List<Envelope> envelopes = envelopes(entry);
        long bound = position().revision();
        for (Command command : commands(envelopes).toList()) {
            bound =
                    command instanceof FollowChange.Copy(_, FollowChange.Events events)
                            ? bound + events.versions().size()
                            : bound + 1;
        }
        if (bound <= revision) {
            apply(entry);
            return;
        }
        Path before = root.resolve("before");
        applier.checkpointUnverified(before);
        apply(entry);
        long begun = position().revision() + (applier.follow().isComplete() ? 0 : 1);
        if (begun > revision) {
            ByteBuffer beginning = upTo(revision, envelopes);
            returnTo(before);
            applier.apply(entry.position(), beginning);
        }
        DurableFiles.deleteTree(before);
    }

    static List<Envelope> envelopes(CommittedEntry entry) {
        ByteBuffer bytes = entry.envelopes().duplicate();
        return bytes.hasRemaining() ? EnvelopeCodec.decode(bytes) : List.of();
    }

    private static Stream<Command> commands(List<Envelope> envelopes) {
        return envelopes.stream().flatMap(each -> each.commands().stream());
    }

    /// Encodes the beginning of the last entry as an entry of the same time.
    private ByteBuffer upTo(long revision, List<Envelope> envelopes) {
        int count = results.countUpTo(revision);
        long timeMillis = position().timeMillis();
        List<Command> commands = new ArrayList<>(commands(envelopes).limit(count).toList());
        if (commands.getLast()
                instanceof FollowChange.Copy(long session, FollowChange.Events events)) {
            List<KeyVersion> kept =
                    events.versions().stream().filter(each -> each.revision() <= revision).toList();
            commands.set(
                    count - 1, new FollowChange.Copy(session, new FollowChange.Events(kept, true)));
        }
        List<CommandAuthor> authors =
                envelopes.stream().flatMap(each -> each.authors().stream()).limit(count).toList();
        return ByteBuffer.wrap(
                EnvelopeCodec.encode(new Envelope(0, 0, timeMillis, commands, authors)));
    }

    /// Writes the files of the state into `directory`, which is on the same file system.
    void copyTo(Path directory) throws IOException {
        Path copy = root.resolve("copy");
        applier.checkpoint(copy);
        for (Path file : DurableFiles.children(copy)) {
            Files.move(file, directory.resolve(file.getFileName()));
        }
    }

    @Override
    public void close() {
        try {
            applier.close();
        } finally {
            DurableFiles.deleteTree(root);
        }
    }

    /// The results of the commands of the last entry.
    private static final class Results implements ApplyObserver {
        private final List<Result> all = new ArrayList<>();

        @Override
        public void applying() {
            all.clear();
        }

        @Override
        public boolean needsPreviousValue(Bytes key) {
            return false;
        }

        @Override
        public void applied(Envelope envelope, List<Result> results) {
            all.addAll(results);
        }

        int countUpTo(long revision) {
            return 1
                    + (int) all.stream().takeWhile(result -> revisionOf(result) < revision).count();
        }

        /// The revision after a command, or 0 if it can't have made one.
        private static long revisionOf(Result result) {
            return switch (result) {
                case Result.PutDone put -> put.revision();
                case Result.Deleted deleted -> deleted.revision();
                case Result.TxnDone txn -> txn.revision();
                case Result.LeaseRevoked revoked -> revoked.revision();
                case Result.Done done -> done.revision();
                case Result.Ranged _,
                        Result.DeferredRange _,
                        Result.Compacted _,
                        Result.LeaseGranted _,
                        Result.AlarmSwitched _,
                        Result.LoggedIn _,
                        Result.Rejected _ ->
                        0;
            };
        }
    }
}
