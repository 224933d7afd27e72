package io.leme.store.ratis.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.file.DurableFiles;
import io.leme.store.consensus.LogPosition;
import io.leme.store.ratis.checkpoint.CheckpointSender.OutgoingCheckpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A copy of three files has ended after the first piece of the second.
class IncomingCheckpointTest {
    private static final LogPosition POSITION = new LogPosition(1, 9);
    private static final int LARGE_BYTES = CheckpointFrame.PIECE_BYTES + 20;

    private final Random random = new Random(1);
    @TempDir Path source;
    @TempDir Path target;
    private OutgoingCheckpoint outgoing;
    private IncomingCheckpoint incoming;

    @BeforeEach
    void aCopyIsCut() throws IOException {
        write(source.resolve("a"), 100);
        write(source.resolve("b"), LARGE_BYTES);
        write(source.resolve("c"), 3);
        outgoing = new OutgoingCheckpoint(source, POSITION);
        incoming = new IncomingCheckpoint(target);
        for (CheckpointFrame frame : ask().subList(0, 6)) {
            incoming.accept(frame);
        }
        assertThat(incoming.completed()).isEmpty();
    }

    @Test
    void onlyTheRestIsSent() throws IOException {
        assertThat(bytesToFinish()).isEqualTo(20 + 3);
    }

    @Test
    void afterARestartOnlyDamagedFilesAreSentAgain() throws IOException {
        write(target.resolve("a"), 100);
        incoming = new IncomingCheckpoint(target);

        assertThat(bytesToFinish()).isEqualTo(100 + 20 + 3);
    }

    @Test
    void filesThatTheNextCheckpointLacksOrHasWithOtherContentAreDropped() throws IOException {
        Files.delete(source.resolve("a"));
        write(source.resolve("b"), LARGE_BYTES);
        write(source.resolve("empty"), 0);
        outgoing = new OutgoingCheckpoint(source, POSITION);

        assertThat(bytesToFinish()).isEqualTo(LARGE_BYTES + 3);
    }

    @Test
    void aDamagedRestIsRefused() throws IOException {
        var zeros = new CheckpointFrame.Piece(ByteBuffer.allocate(20));
        List<CheckpointFrame> frames = ask();
        frames.replaceAll(frame -> frame instanceof CheckpointFrame.Piece ? zeros : frame);

        assertThatThrownBy(() -> deliver(frames)).hasMessage("b arrived damaged");
    }

    @Test
    void withoutFilesTheMessagesAreThoseOfEarlierReleases() throws IOException {
        incoming.discard();

        assertThat(incoming.begin(9).encode()).containsExactly(0, 0, 0, 0, 0, 0, 0, 9);
        assertThat(
                        ask().stream()
                                .map(frame -> Character.toString(CheckpointFrame.encode(frame)[0]))
                                .collect(Collectors.joining()))
                .isEqualTo("PFDEFDDEFDEZ");
    }

    private List<CheckpointFrame> ask() throws IOException {
        List<CheckpointFrame> frames = new ArrayList<>();
        outgoing.send(
                CheckpointRequest.decode(incoming.begin(0).encode()),
                frame -> frames.add(CheckpointFrame.decode(CheckpointFrame.encode(frame))));
        return frames;
    }

    private long deliver(List<CheckpointFrame> frames) throws IOException {
        long bytes = 0;
        for (CheckpointFrame frame : frames) {
            bytes += frame instanceof CheckpointFrame.Piece piece ? piece.bytes().remaining() : 0;
            incoming.accept(frame);
        }
        return bytes;
    }

    private long bytesToFinish() throws IOException {
        long bytes = deliver(ask());
        assertThat(incoming.completed()).hasValue(POSITION);
        assertThat(
                        DurableFiles.tree(target).stream()
                                .filter(Files::isRegularFile)
                                .sorted()
                                .toList())
                .hasSameSizeAs(
                        DurableFiles.tree(source).stream()
                                .filter(Files::isRegularFile)
                                .sorted()
                                .toList());
        for (Path file :
                DurableFiles.tree(source).stream().filter(Files::isRegularFile).sorted().toList()) {
            assertThat(Files.mismatch(file, target.resolve(file.getFileName()))).isEqualTo(-1);
        }
        return bytes;
    }

    private void write(Path file, int size) throws IOException {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        Files.write(file, bytes);
    }
}
