package io.leme.store.ratis.checkpoint;

import static io.leme.store.ratis.Cluster.eventually;
import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.ManualTicker;
import io.leme.store.consensus.Lineage;
import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.PeerCounters;
import io.leme.store.consensus.ReplicatedState;
import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.config.RatisSettings.Member;
import io.leme.store.ratis.config.RatisSettings.Timing;
import io.leme.store.ratis.config.RatisSettingsFixture;
import io.leme.store.ratis.fixture.LinesState;
import io.leme.store.ratis.peer.PeerChannels;
import io.leme.store.ratis.peer.PeerTraffic;
import io.leme.store.ratis.transport.Inbox;
import io.leme.store.ratis.transport.Loopback;
import io.leme.store.ratis.transport.OutboundMessage;
import io.leme.store.ratis.transport.PeerEventLoop;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamException;
import io.leme.store.ratis.transport.StreamListener;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The test plays the leader, or hands its calls to a [CheckpointSender]. Time stands still.
@Tag("slow")
class CheckpointFetchTest {
    private static final LogPosition POSITION = new LogPosition(1, 0);

    private final PeerTraffic traffic = new PeerTraffic();
    private final ManualTicker ticker = new ManualTicker();
    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private final PeerEventLoop loop = new PeerEventLoop(Duration.ofMinutes(1));
    @TempDir Path directory;
    private Loopback leader;
    private CheckpointFetch fetch;
    private CompletableFuture<LogPosition> result;

    private record Call(CheckpointRequest request, PeerStream stream) {
        void send(CheckpointFrame frame) {
            stream.send(OutboundMessage.of(CheckpointFrame.encode(frame)));
        }
    }

    @BeforeEach
    void connect() throws IOException {
        leader = new Loopback((_, _, stream) -> recorder(stream));
        List<Member> members =
                List.of(
                        new Member(1, leader.address()),
                        new Member(2, leader.address()),
                        new Member(3, leader.address()));
        var settings =
                new RatisSettingsFixture(
                        directory,
                        1,
                        1,
                        members,
                        leader.address(),
                        new Timing(100, 1000),
                        Optional.empty());
        var channels = new PeerChannels(settings.settings(), loop, traffic, () -> Lineage.NONE);
        fetch = new CheckpointFetch(channels, directory.resolve("in"), ticker);
    }

    @AfterEach
    void close() {
        loop.close();
        leader.close();
    }

    @Test
    void filesOfAnEarlierRepairGiveWayOnlyToACopyThatLacksRoom() throws Exception {
        Path damaged = Files.createDirectories(directory.resolve("state/damaged"));
        Path current = Files.createDirectories(directory.resolve("state/current"));
        var incoming = new IncomingCheckpoint(directory.resolve("in"));
        var position = new CheckpointFrame.Position(POSITION);
        var _ = incoming.begin(0);

        incoming.accept(new CheckpointFrame.Size(1));
        incoming.accept(position);
        assertThat(damaged).exists();

        incoming.accept(new CheckpointFrame.Size(1L << 60));
        assertThatThrownBy(() -> incoming.accept(position)).hasMessageContaining("no room");
        assertThat(damaged).doesNotExist();
        assertThat(current).exists();
    }

    @Test
    void aTransferEndsOnlyWhenItStallsAndItsFilesWaitForAnHour() throws Exception {
        Call call = ask();
        call.send(new CheckpointFrame.Position(POSITION));
        call.send(new CheckpointFrame.FileStart("a", 1000));
        Path file = directory.resolve("in/a");
        for (int minute = 1; minute <= 40; minute++) {
            long bytes = minute;
            call.send(new CheckpointFrame.Piece(ByteBuffer.allocate(1)));
            eventually("the piece is written", () -> file.toFile().length() == bytes);
            pass(Duration.ofMinutes(1));
        }

        pass(CheckpointFetch.MAX_STALL);

        assertThatThrownBy(() -> get(result)).hasMessageContaining("the sender has stalled");
        assertThat(file).hasSize(40);
        pass(CheckpointFetch.MAX_UNUSED);
        eventually("the files are deleted", () -> Files.notExists(file.getParent()));
    }

    @Test
    void aLeaderThatCannotResumeIsAskedForEverything() throws Exception {
        Files.writeString(Files.createDirectory(directory.resolve("in")).resolve("a"), "part");
        Call first = ask();
        assertThat(first.request.files()).containsOnlyKeys("a");

        first.stream.fail(new StreamException(GrpcCode.INVALID_ARGUMENT, "no index of the log"));

        assertThatThrownBy(() -> get(result)).hasMessageContaining("no index of the log");
        assertThat(ask().request.files()).isEmpty();
    }

    @Test
    void theSenderFreesLogAndCheckpointOfAMemberThatIsNotHeardOfAgain() throws Exception {
        var state = new LinesState(directory.resolve("lines"));
        state.advance(POSITION);
        Path out = directory.resolve("out");
        var sender = new CheckpointSender(state, out, Runnable::run, ticker);
        Call call = ask();
        var counters = new PeerCounters();
        call.stream.countFor(counters);
        sender.stream(1, call.request.encode(), call.stream);
        assertThat(get(result)).isEqualTo(POSITION);
        eventually("the transfer has ended", () -> counters.sentSnapshots().successes() == 1);
        assertThat(sender.check(_ -> -1)).isFalse();
        assertThat(sender.firstHeld()).isZero();
        assertThat(out).isNotEmptyDirectory();

        ticker.advance(LogHold.MAX_IDLE.plusSeconds(1));

        assertThat(sender.check(_ -> -1)).isTrue();
        assertThat(sender.firstHeld()).isEqualTo(Long.MAX_VALUE);
        assertThat(out).isEmptyDirectory();
    }

    @Test
    void refusedCheckpointIsDeletedAndItsSenderIsAskedLessOften() throws Exception {
        for (int attempt = 0; attempt < 2; attempt++) {
            result =
                    fetch.fetch(
                            2,
                            List.of(),
                            0,
                            _ -> CompletableFuture.failedFuture(new IOException("damaged")));
            Call call = calls.take();
            call.send(new CheckpointFrame.Position(POSITION));
            call.send(new CheckpointFrame.End(0));
            call.stream.complete();
            assertThatThrownBy(() -> get(result)).hasMessageContaining("damaged");
            assertThat(directory.resolve("in")).doesNotExist();
            pass(Duration.ofSeconds(1));
        }

        assertThatThrownBy(() -> get(fetch.fetch(2, List.of(), 0, _ -> new CompletableFuture<>())))
                .hasMessageContaining("has just failed");
        assertThat(calls).isEmpty();
        pass(Duration.ofSeconds(1));
        assertThat(ask().request.files()).isEmpty();
    }

    @Test
    void aCopyThatCannotFitEndsBeforeItsFilesAndIsNotRepeatedAtOnce() throws Exception {
        Call call = ask();
        call.send(new CheckpointFrame.Size(1L << 60));
        call.send(new CheckpointFrame.Position(POSITION));

        assertThatThrownBy(() -> get(result)).hasMessageContaining("no room for a copy");
        assertThatThrownBy(() -> get(fetch.fetch(2, List.of(), 0, _ -> new CompletableFuture<>())))
                .hasMessageContaining("has just failed");
    }

    @Test
    void theNextMemberIsAskedWhenTheLeaderCannotSend() throws Exception {
        for (int attempt = 0; attempt < 2; attempt++) {
            result = fetch.fetch(2, List.of(3L), 0, _ -> new CompletableFuture<>());
            calls.take().stream.fail(new StreamException(GrpcCode.UNAVAILABLE, "cannot read"));
            assertThatThrownBy(() -> get(result)).hasMessageContaining("cannot read");
        }
        pass(Duration.ofSeconds(1));

        result = fetch.fetch(2, List.of(3L), 0, _ -> CompletableFuture.completedFuture(null));
        Call call = calls.take();
        call.send(new CheckpointFrame.Position(POSITION));
        call.send(new CheckpointFrame.End(0));
        call.stream.complete();

        assertThat(get(result)).isEqualTo(POSITION);
        assertThat(traffic.of(3).receivedSnapshots().successes()).isOne();
    }

    @Test
    void longVerificationBySenderIsNoStall() throws Exception {
        var state = new LinesState(directory.resolve("lines"));
        state.advance(POSITION);
        InvocationHandler verifyingSlowly =
                (_, method, arguments) -> {
                    if (method.getName().equals("checkpoint")) {
                        for (int minute = 0; minute < 5; minute++) {
                            pass(Duration.ofMinutes(1));
                            ((Runnable) arguments[1]).run();
                            eventually("a frame arrives", () -> fetch.idleNanos() == 0);
                        }
                    }
                    return method.invoke(state, arguments);
                };
        var slow =
                (ReplicatedState)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {ReplicatedState.class},
                                verifyingSlowly);
        Call call = ask();

        new CheckpointSender(slow, directory.resolve("out"), Runnable::run, ticker)
                .stream(1, call.request.encode(), call.stream);

        assertThat(get(result)).isEqualTo(POSITION);
    }

    private void pass(Duration time) {
        ticker.advance(time);
        fetch.check();
    }

    private Call ask() throws InterruptedException {
        result = fetch.fetch(2, List.of(), 0, _ -> CompletableFuture.completedFuture(null));
        return calls.take();
    }

    private StreamListener recorder(PeerStream stream) {
        return new Inbox() {
            @Override
            public void onMessage(byte[] message) {
                byte[] payload = Arrays.copyOfRange(message, Long.BYTES + 1, message.length);
                calls.add(new Call(CheckpointRequest.decode(payload), stream));
            }
        };
    }
}
