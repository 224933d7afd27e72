package io.leme.store.ratis.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Interleavings;
import io.leme.store.base.ManualTicker;
import io.leme.store.base.ManualTimers;
import io.leme.store.consensus.LogPosition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Readers, the leader's replies, the apply thread and the timer meet in the read index. Each
/// reader comes after a write of its own, which it has to see.
@Tag("interleavings")
final class ReadIndexInterleavingTest {
    @Test
    void aReaderThatMeetsAReplyWaitsForTheNextOne() {
        on(() -> new Follower().writeAndRead().applyAll())
                .thread(Follower::writeAndRead)
                .thread(Follower::reply)
                .explore(60);
    }

    @Test
    void aReaderThatMeetsARetryIsNotForgotten() {
        on(() -> new Follower().writeAndRead().applyAll().refuse())
                .thread(Follower::writeAndRead)
                .thread(follower -> follower.runTimers().reply())
                .explore(50);
    }

    @Test
    void aReplyThatMeetsTheApplyThreadReleasesItsReaders() {
        on(() -> new Follower().writeAndRead())
                .thread(Follower::reply)
                .thread(Follower::applyAll)
                .explore(30);
    }

    private static Interleavings<Follower> on(Supplier<Follower> followers) {
        return Interleavings.of(followers)
                .ignoring(Leader.class, ManualTicker.class)
                .check(Follower::checkReads);
    }

    /// @param written the entry that was committed before the read
    /// @param seen the applied index when the read was allowed
    private record Read(long written, CompletableFuture<Long> seen) {}

    private static final class Follower {
        private final Leader leader = new Leader();
        private final ManualTimers timers = new ManualTimers();
        private final AppliedIndex applied = new AppliedIndex(new LogPosition(1, 0), Runnable::run);
        private final ReadIndexBatcher batcher =
                new ReadIndexBatcher(
                        leader,
                        applied,
                        Duration.ofHours(1),
                        timers,
                        Runnable::run,
                        new ManualTicker());
        private final List<Read> reads = new ArrayList<>();

        Follower writeAndRead() {
            long written = leader.commit();
            reads.add(new Read(written, batcher.await().thenApply(_ -> applied.index())));
            return this;
        }

        /// Delivers the reply to the oldest request, if there is one.
        Follower reply() {
            Request request = leader.nextRequest();
            if (request != null) {
                request.reply().complete(request.index());
            }
            return this;
        }

        Follower refuse() {
            leader.nextRequest().reply().completeExceptionally(new IllegalStateException());
            return this;
        }

        Follower runTimers() {
            timers.runAll();
            return this;
        }

        Follower applyAll() {
            applied.moveTo(new LogPosition(1, leader.committed()));
            return this;
        }

        /// Applies last, so that an index that is too old releases its readers too early.
        void checkReads() {
            while (leader.isAsked()) {
                reply();
            }
            if (applied.index() < leader.committed()) {
                applyAll();
            }
            for (Read read : reads) {
                assertThat(read.seen().getNow(-1L))
                        .as("what the reader sees, or -1 if it still waits")
                        .isGreaterThanOrEqualTo(read.written());
            }
        }
    }

    private record Request(long index, CompletableFuture<Long> reply) {}

    /// Takes its commit index as soon as it is asked, which is the oldest one that it may give.
    private static final class Leader implements ReadIndexBatcher.Source {
        private final Queue<Request> requests = new ArrayDeque<>();
        private long committed;

        long commit() {
            return ++committed;
        }

        long committed() {
            return committed;
        }

        boolean isAsked() {
            return !requests.isEmpty();
        }

        Request nextRequest() {
            return requests.poll();
        }

        @Override
        public CompletableFuture<Long> readIndex() {
            var request = new Request(committed, new CompletableFuture<>());
            requests.add(request);
            return request.reply();
        }

        @Override
        public boolean answersAtOnce() {
            return false;
        }
    }
}
