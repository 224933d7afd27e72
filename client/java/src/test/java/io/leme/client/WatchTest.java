package io.leme.client;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.leme.client.error.StoreException;
import io.leme.client.fake.RecordedWatch;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Watchers against a server that drops streams, repeats responses, refuses watchers or is down.
class WatchTest extends WatcherTestBase {
    @Test
    void newEventsArriveInOrder() throws Exception {
        store.put("a1", "old");
        watch(ALL_A);

        store.put("a1", "x", "a2", "y");
        store.put("b", "not watched");
        store.delete("a1");

        assertThat(seen.next(3)).containsExactly("put a1=x@3", "put a2=y@3", "del a1@5");
    }

    @Test
    void eventsFromTheStartRevisionOnArriveFirst() throws Exception {
        store.put("a1", "x");
        store.put("a1", "y");
        watch(ALL_A.withStartRevision(3));
        store.put("a1", "z");

        assertThat(seen.next(2)).containsExactly("put a1=y@3", "put a1=z@4");
    }

    @Test
    void watchersShareOneStreamUnlessTheyAskForTheirOwn() throws Exception {
        watch(ALL_A);
        watch(ALL_A);
        assertThat(etcd.watch().streams()).isEqualTo(1);

        watch(ALL_A.withOwnStream(true)).close();
        assertThat(etcd.watch().streams()).isEqualTo(2);
        assertEventually(() -> assertThat(etcd.watch().openStreams()).isEqualTo(1));
    }

    @Test
    void aDroppedStreamIsResumedWithoutLossOrDuplicates() throws Exception {
        watch(ALL_A);
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            long revision = store.put("a", "v" + i);
            expected.add("put a=v" + i + "@" + revision);
            if (i % 10 == 5) {
                etcd.watch().drop(Status.UNAVAILABLE.withDescription("etcdserver: no leader"));
            }
        }

        assertThat(seen.nextChanges(50)).isEqualTo(expected);
        assertThat(etcd.watch().streams()).isGreaterThan(1);
    }

    @Test
    @Tag("slow")
    void aWatcherResumesAfterARestartOfTheServer() throws Exception {
        watch(ALL_A);
        store.put("a", "1");
        assertThat(seen.next()).isEqualTo("put a=1@2");

        etcd.kill();
        assertThat(seen.next()).isEqualTo("disconnected");
        store.put("a", "2");
        etcd.start();

        assertThat(seen.next()).isEqualTo("put a=2@3");
        assertThat(etcd.watch().starts()).last().isEqualTo(3L);
    }

    @Test
    void everyOutageIsReportedOnce() throws Exception {
        watch(ALL_A);
        for (int i = 0; i < 3; i++) {
            etcd.kill();
            assertThat(seen.next()).isEqualTo("disconnected");
            etcd.start();
            long revision = store.put("a", "v");
            assertThat(seen.next()).isEqualTo("put a=v@" + revision);
        }
    }

    @Test
    void aWatcherWithoutStartRevisionResumesWhereItWasCreated() throws Exception {
        store.put("a", "old");
        watch(ALL_A);
        etcd.kill();
        store.put("a", "missed otherwise");
        etcd.start();

        assertThat(seen.nextChanges(1)).containsExactly("put a=missed otherwise@3");
        assertThat(etcd.watch().starts()).containsExactly(0L, 3L);
    }

    @Test
    void aWatcherResumesAfterTheReportedProgress() throws Exception {
        watch(ALL_A.withProgressNotify(true));
        store.put("b", "not watched");
        etcd.watch().sendProgress();
        assertThat(seen.next()).isEqualTo("progress 2");

        etcd.watch().drop(Status.UNAVAILABLE);
        assertThat(seen.next()).isEqualTo("disconnected");

        assertEventually(() -> assertThat(etcd.watch().starts()).containsExactly(0L, 3L));
    }

    @Test
    void requestedProgressReachesEveryWatcherOfTheStream() throws Exception {
        RecordedWatch other = new RecordedWatch();
        client.watches().watch(ALL_A, other).created().get();
        Watcher watcher = watch(ALL_A);
        store.put("a", "1");

        watcher.requestProgress();

        assertThat(seen.next(2)).containsExactly("put a=1@2", "progress 2");
        assertThat(other.next(2)).containsExactly("put a=1@2", "progress 2");
    }

    @Test
    void progressThatIsRequestedWhileTheServerDoesNotReadArrivesLater() throws Exception {
        etcd.watch().pauseReading();
        Watcher watcher = watch(ALL_A);

        watcher.requestProgress();
        etcd.watch().resumeReading();

        assertThat(seen.next()).isEqualTo("progress 1");
    }

    @Test
    void fragmentsAreJoinedToOneBatch() throws Exception {
        etcd.watch().breakAfterFragments(Integer.MAX_VALUE);
        CompletableFuture<WatchBatch> first = new CompletableFuture<>();
        client.watches().watch(ALL_A, onEvents(first::complete)).created().get();

        store.put("a1", "x", "a2", "y", "a3", "z");

        assertThat(first.get().events()).hasSize(3);
        assertThat(first.get().revision()).isEqualTo(2);
    }

    @Test
    void aBreakBetweenFragmentsNeitherLosesNorRepeatsEvents() throws Exception {
        watch(ALL_A);
        store.put("a0", "w");
        assertThat(seen.next()).isEqualTo("put a0=w@2");
        etcd.watch().breakAfterFragments(2);

        store.put("a1", "x", "a2", "y", "a3", "z");

        assertThat(seen.next(4))
                .containsExactly("disconnected", "put a1=x@3", "put a2=y@3", "put a3=z@3");
        assertThat(etcd.watch().starts()).containsExactly(0L, 3L);
        store.put("a4", "end");
        assertThat(seen.next()).isEqualTo("put a4=end@4");
    }

    @Test
    void repeatedEventsAreDeliveredOnce() throws Exception {
        etcd.watch().repeatResponses();
        watch(ALL_A);

        store.put("a1", "x");
        store.put("a1", "y");

        assertThat(seen.next(2)).containsExactly("put a1=x@2", "put a1=y@3");
        store.put("a1", "z");
        assertThat(seen.next()).isEqualTo("put a1=z@4");
    }

    @Test
    void compactionEndsAWatcherOfOlderRevisions() throws Exception {
        for (int i = 0; i < 5; i++) {
            store.put("a", "v");
        }
        store.compact(4);

        RecordedWatch other = new RecordedWatch();
        client.watches().watch(ALL_A, other).created().get();

        Watcher watcher = watch(ALL_A.withStartRevision(2));

        assertThat(seen.next(2)).containsExactly("compacted 4", "closed");
        assertEventually(() -> assertThat(etcd.watch().cancelled()).containsExactly(2L));
        watcher.close();
        client.close();
        assertThat(other.next()).isEqualTo("closed");
        assertEventually(() -> assertThat(etcd.watch().openStreams()).isZero());
    }

    @Test
    void compactionDuringAnOutageEndsTheWatcher() throws Exception {
        watch(ALL_A);
        etcd.kill();
        for (int i = 0; i < 5; i++) {
            store.put("a", "v");
        }
        store.compact(4);
        etcd.start();

        assertThat(seen.nextChanges(2)).containsExactly("compacted 4", "closed");
    }

    @Test
    void aRefusedWatcherEndsWithTheErrorOfTheServer() throws Exception {
        etcd.watch()
                .refuse("rpc error: code = PermissionDenied desc = etcdserver: permission denied");

        Watcher watcher = client.watches().watch(ALL_A, seen);

        assertThat(seen.next(2))
                .containsExactly("error PERMISSION_DENIED etcdserver: permission denied", "closed");
        assertThatThrownBy(watcher.created()::get).hasCauseInstanceOf(StoreException.class);
    }

    @Test
    void aRefusedStreamEndsAllItsWatchers() throws Exception {
        watch(ALL_A);
        etcd.watch()
                .drop(Status.PERMISSION_DENIED.withDescription("etcdserver: permission denied"));

        assertThat(seen.next(2))
                .containsExactly("error PERMISSION_DENIED etcdserver: permission denied", "closed");
    }

    @Test
    void closeCancelsTheWatcherOnTheServer() throws Exception {
        Watcher watcher = watch(ALL_A);
        RecordedWatch other = new RecordedWatch();
        client.watches().watch(ALL_A, other).created().get();

        watcher.close();
        watcher.close();
        store.put("a", "1");

        assertThat(other.next()).isEqualTo("put a=1@2");
        assertThat(seen.next()).isEqualTo("closed");
        assertThat(seen.unread()).isEmpty();
        assertEventually(() -> assertThat(etcd.watch().cancelled()).containsExactly(1L));
    }

    @Test
    void closingTheClientEndsItsWatchers() throws Exception {
        watch(ALL_A);

        client.close();

        assertThat(seen.next()).isEqualTo("closed");
        assertThatThrownBy(() -> client.watches().watch(ALL_A, seen))
                .isInstanceOf(StoreException.class);
    }
}
