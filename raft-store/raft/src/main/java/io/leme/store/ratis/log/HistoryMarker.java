package io.leme.store.ratis.log;

import io.leme.common.file.DurableFiles;
import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.Voter.History;
import io.leme.store.ratis.config.RatisSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Keeps a member that has started without data out of elections, until it is known to have all
/// that it may have acknowledged. An empty file in the directory of the log outlasts restarts.
///
/// Raft is safe because a quorum that elects shares a member with each quorum that has committed,
/// and that member votes only for a log that has what its own has. A member with a wiped disk
/// breaks this. Ratis therefore discards votes of empty logs, which also discards those of new
/// members, and counts a wiped one again as soon as it has a single entry. Here the voter decides:
///
/// 1. The marker is on disk before Ratis creates the log, so no message is answered without it.
/// 2. `UNKNOWN`: every member publishes itself through the log at its start, and does not while it
///    is `UNKNOWN`. So a member that knows of its publication knows of an earlier life: `LOST`. If
///    none does, and those that have answered are a quorum with this one, it is new: `INTACT`. That
///    needs no more members than an election does, so new members never block one.
/// 3. `LOST`: it takes entries, but neither votes nor stands. Its acknowledgements are true, and
///    any quorum of the others shares a member with each earlier quorum, whatever their number.
/// 4. It is `INTACT` again when it has applied an entry that it proposed after its start. The
///    leader appended that entry after all that it had, so also after entries that were not
///    committed yet and for which it still counts the old acknowledgement. An entry is applied only
///    when it is on this disk. It cannot vote twice in that leader's term either, because no
///    candidate of a term has an entry of that term.
///
/// A leader may hand over to such a member, because Ratis lets only a log stand then that ends with
/// the leader's last entry. A state that was restored or imported has no marker: it is the
/// beginning of its cluster. Members of older releases have none either, and their votes still
/// count only with a log ([org.apache.ratis.server.impl.EmptyLogVote]).
///
/// Two cases remain, which etcd has too. A wiped member is taken for new if none of those that
/// answer has applied its publication. And it may follow a leader that it has helped to depose, if
/// it is wiped and started before that one has noticed the loss of its quorum.
///
/// Tests: `HistoryMarkerTest`, `EmptyLogTest`.
public final class HistoryMarker {
    private static final String UNKNOWN = "first-start";
    private static final String LOST = "refilling";

    private final Path directory;
    private volatile History history;

    private HistoryMarker(Path directory, History history) {
        this.directory = directory;
        this.history = history;
    }

    /// Reads the marker, or sets it for a member with neither log nor state that is not alone.
    ///
    /// @param applied position of the state
    public static HistoryMarker open(RatisSettings settings, LogPosition applied)
            throws IOException {
        Path directory = settings.directory();
        if (Files.exists(directory.resolve(LOST))) {
            return new HistoryMarker(directory, History.LOST);
        }
        boolean alone = settings.members().size() == 1 && !settings.joining();
        if (!alone && applied.index() < 0 && !Files.exists(settings.segments())) {
            Files.write(directory.resolve(UNKNOWN), new byte[0]);
            DurableFiles.force(directory);
        }
        boolean unknown = Files.exists(directory.resolve(UNKNOWN));
        return new HistoryMarker(directory, unknown ? History.UNKNOWN : History.INTACT);
    }

    /// Removes the marker of a member that begins a new cluster with what it has.
    static void delete(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(UNKNOWN));
        Files.deleteIfExists(directory.resolve(LOST));
        DurableFiles.force(directory);
    }

    /// Marks a member that does not run, before it gives up entries.
    static void markLost(Path directory) throws IOException {
        Files.write(directory.resolve(LOST), new byte[0]);
        DurableFiles.force(directory);
    }

    public History history() {
        return history;
    }

    /// Does nothing unless the history is `from`. The change counts when it is on disk.
    public synchronized void change(History from, History to) {
        if (history != from) {
            return;
        }
        try {
            if (to == History.INTACT) {
                delete(directory);
            } else {
                Files.write(directory.resolve(to == History.LOST ? LOST : UNKNOWN), new byte[0]);
                DurableFiles.force(directory);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        history = to;
    }
}
