package io.leme.store.ratis.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.ManualTicker;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// On which thread, and when, entries of several streams are taken in.
@Timeout(300)
class AppendSerializerTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final AtomicInteger queuedWrites = new AtomicInteger();
    private final AtomicBoolean queueLacksRoom = new AtomicBoolean();
    private AppendSerializer turns;
    private final BlockingQueue<Taken> taken = new LinkedBlockingQueue<>();

    private record Taken(String by, Thread on) {}

    @Test
    void aFollowerTakesEntriesInOnTheEventLoop() throws InterruptedException {
        connect(RaftPeerRole.FOLLOWER);

        entries(stream("a", entries -> {}));

        assertThat(next()).isEqualTo(new Taken("a", Thread.currentThread()));
    }

    @Test
    void whoMustFirstGiveUpACandidacyDoesSoOnAnotherThread() throws InterruptedException {
        connect(RaftPeerRole.CANDIDATE);

        entries(stream("a", entries -> {}));

        assertThat(next().on).isNotEqualTo(Thread.currentThread());
    }

    @Test
    void aSecondStreamWaitsForItsTurnAndNotOnItsEventLoop() throws InterruptedException {
        connect(RaftPeerRole.FOLLOWER);
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch mayGoOn = new CountDownLatch(1);
        var slow = slowStream(begun, mayGoOn);
        Thread loop = Thread.ofPlatform().start(() -> entries(slow));
        await(begun);

        entries(stream("second", entries -> {}));
        assertThat(taken.poll(50, TimeUnit.MILLISECONDS)).isNull();
        mayGoOn.countDown();

        assertThat(next()).isEqualTo(new Taken("slow", loop));
        Taken second = next();
        assertThat(second.by).isEqualTo("second");
        assertThat(second.on).isNotEqualTo(Thread.currentThread());
    }

    @Test
    void aHeartbeatWaitsForNobody() throws InterruptedException {
        connect(RaftPeerRole.FOLLOWER);
        turns.beginVote();
        queuedWrites.set(1);

        stream("heartbeat", heartbeat -> {}).accept(AppendEntriesRequestProto.getDefaultInstance());

        assertThat(next()).isEqualTo(new Taken("heartbeat", Thread.currentThread()));
    }

    @Test
    void noVoteIsGivenWhileEntriesAreTakenIn() throws InterruptedException {
        connect(RaftPeerRole.FOLLOWER);
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch mayGoOn = new CountDownLatch(1);
        var slow = slowStream(begun, mayGoOn);
        Thread.ofPlatform().start(() -> entries(slow));
        await(begun);
        CountDownLatch voted = vote();

        assertThat(voted.await(50, TimeUnit.MILLISECONDS)).isFalse();
        mayGoOn.countDown();
        await(voted);
    }

    @Test
    void noVoteIsGivenWhileEntriesAreOnTheirWayToTheDisk() throws InterruptedException {
        connect(RaftPeerRole.FOLLOWER);
        queuedWrites.set(1);
        CountDownLatch voted = vote();

        assertThat(voted.await(50, TimeUnit.MILLISECONDS)).isFalse();
        queuedWrites.set(0);
        await(voted);
    }

    @Test
    void anAppendThatFailsGivesUpItsTurn() {
        connect(RaftPeerRole.FOLLOWER);
        Runnable failing =
                () -> {
                    throw new IllegalStateException("no");
                };
        assertThatThrownBy(() -> turns.waitAndAppend(entry(8), failing)).hasMessage("no");
        assertThatThrownBy(() -> turns.tryAppend(entry(8), failing)).hasMessage("no");

        await(vote());
    }

    /// A leader that lost its stream sends again what it got no answer to.
    @Test
    void entriesThatComeAgainWaitUntilTheyAreOnDisk() throws InterruptedException {
        AtomicLong flushed = new AtomicLong(6);
        connect(RaftPeerRole.FOLLOWER, flushed::get);

        stream("new", entries -> {}).accept(entry(8));
        assertThat(next()).isEqualTo(new Taken("new", Thread.currentThread()));

        stream("again", entries -> {}).accept(entry(7));
        assertThat(taken.poll(50, TimeUnit.MILLISECONDS)).isNull();
        flushed.set(7);

        assertThat(next().by).isEqualTo("again");
    }

    /// The log believes that it is on disk up to entries that are yet to be cut off.
    @Test
    void entriesThatComeAgainWaitForThoseThatTheyReplace() throws InterruptedException {
        connect(RaftPeerRole.FOLLOWER, () -> 50);
        queuedWrites.set(2);

        stream("again", entries -> {}).accept(entry(7));
        assertThat(taken.poll(50, TimeUnit.MILLISECONDS)).isNull();
        queuedWrites.set(0);

        assertThat(next().by).isEqualTo("again");
    }

    @Test
    void entriesWaitForRoomInTheQueueToTheDiskAndNotOnTheEventLoop() throws InterruptedException {
        connect(RaftPeerRole.FOLLOWER);
        queueLacksRoom.set(true);

        stream("a", entries -> {}).accept(entry(8));
        assertThat(taken.poll(50, TimeUnit.MILLISECONDS)).isNull();
        queueLacksRoom.set(false);

        assertThat(next().on).isNotEqualTo(Thread.currentThread());
    }

    @Test
    void closingWaitsForTheCallInProgressAndRefusesLaterOnes() throws InterruptedException {
        connect(RaftPeerRole.FOLLOWER);
        turns.beginVote();

        Thread closing = Thread.ofPlatform().start(turns::close);

        assertThat(closing.join(Duration.ofMillis(50))).isFalse();
        turns.endVote();
        closing.join();
        assertThatThrownBy(turns::beginVote).hasMessageContaining("stopping");
        assertThatThrownBy(() -> turns.waitAndAppend(entry(8), () -> {}))
                .hasMessageContaining("stopping");
    }

    /// Open until the vote is given, on a thread of its own.
    private CountDownLatch vote() {
        CountDownLatch voted = new CountDownLatch(1);
        Thread.ofPlatform()
                .start(() -> {
                    turns.beginVote();
                    voted.countDown();
                    turns.endVote();
                });
        return voted;
    }

    private static AppendEntriesRequestProto entry(long index) {
        return AppendEntriesRequestProto.newBuilder()
                .addEntries(LogEntryProto.newBuilder().setIndex(index))
                .build();
    }

    private void connect(RaftPeerRole role) {
        connect(role, () -> 7);
    }

    /// The log ends with entry 7, and is on disk up to `flushed`.
    private void connect(RaftPeerRole role, LongSupplier flushed) {
        DivisionInfo info = answering(DivisionInfo.class, Map.of("getCurrentRole", () -> role));
        RaftLog log =
                answering(
                        RaftLog.class,
                        Map.of("getNextIndex", () -> 8L, "getFlushIndex", flushed::getAsLong));
        turns =
                new AppendSerializer(
                        answering(
                                RaftServer.Division.class,
                                Map.of("getInfo", () -> info, "getRaftLog", () -> log)),
                        _ -> queuedWrites.get(),
                        _ -> queueLacksRoom.get(),
                        new ManualTicker());
    }

    /// One that knows these answers alone.
    static <T> T answering(Class<T> type, Map<String, Supplier<Object>> answers) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (self, called, arguments) -> {
                            Supplier<Object> answer = answers.get(called.getName());
                            if (answer == null) {
                                throw new UnsupportedOperationException(called.getName());
                            }
                            return answer.get();
                        }));
    }

    /// Passes messages on as [AppendService] does.
    private Consumer<AppendEntriesRequestProto> stream(
            String name, Consumer<AppendEntriesRequestProto> ratis) {
        return request -> {
            Runnable append =
                    () -> {
                        ratis.accept(request);
                        taken.add(new Taken(name, Thread.currentThread()));
                    };
            if (!turns.tryAppend(request, append)) {
                Thread.ofPlatform().start(() -> turns.waitAndAppend(request, append));
            }
        };
    }

    /// Its entries are being taken in from `begun` until `mayGoOn`.
    private Consumer<AppendEntriesRequestProto> slowStream(
            CountDownLatch begun, CountDownLatch mayGoOn) {
        return stream(
                "slow",
                entries -> {
                    begun.countDown();
                    await(mayGoOn);
                });
    }

    private static void entries(Consumer<AppendEntriesRequestProto> stream) {
        stream.accept(entry(8));
    }

    private Taken next() throws InterruptedException {
        Taken next = taken.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertThat(next).as("taken in within %s", PATIENCE).isNotNull();
        return next;
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
