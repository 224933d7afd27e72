package io.leme.store.ratis.checkpoint;

import io.leme.store.consensus.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.ratis.util.function.CheckedConsumer;

/// The files of one checkpoint, which may be sent in several attempts.
///
/// Threads: one at a time.
final class OutgoingCheckpoint {
    private final LogPosition position;
    private final Map<String, CheckpointFile> files;

    OutgoingCheckpoint(Path directory, LogPosition position) throws IOException {
        this.position = position;
        this.files = CheckpointFile.allIn(directory);
    }

    long index() {
        return position.index();
    }

    long bytes() throws IOException {
        long bytes = 0;
        for (CheckpointFile file : files.values()) {
            bytes += Files.size(file.path());
        }
        return bytes;
    }

    /// Sends what the receiver lacks. Its files are compared by content, so they may be from an
    /// earlier checkpoint, or from another member.
    void send(CheckpointRequest request, CheckedConsumer<CheckpointFrame, IOException> frames)
            throws IOException {
        Set<String> kept = new HashSet<>();
        for (var named : files.entrySet()) {
            CheckpointFile file = named.getValue();
            CheckpointRequest.Part theirs = request.files().get(named.getKey());
            file.seek(theirs == null ? 0 : theirs.bytes());
            if (file.part().equals(theirs)) {
                frames.accept(new CheckpointFrame.Kept(named.getKey()));
                kept.add(named.getKey());
            }
        }
        frames.accept(new CheckpointFrame.Position(position));
        for (var named : files.entrySet()) {
            CheckpointFile file = named.getValue();
            if (!kept.contains(named.getKey())) {
                file.seek(0);
            }
            long bytes = Files.size(file.path());
            frames.accept(new CheckpointFrame.FileStart(named.getKey(), bytes));
            file.readUpTo(bytes, piece -> frames.accept(new CheckpointFrame.Piece(piece)));
            frames.accept(new CheckpointFrame.FileEnd(file.part().crc32c()));
        }
        frames.accept(new CheckpointFrame.End(files.size()));
    }
}
