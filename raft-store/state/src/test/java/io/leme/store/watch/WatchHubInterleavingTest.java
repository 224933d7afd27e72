package io.leme.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Interleavings;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.mvcc.revision.RevisionEvents;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The apply thread, a client and the hub's own thread meet in the watch hub. Each revision has one
/// event, which the one watcher selects. The apply thread delivers it whenever the hub is idle.
@Tag("interleavings")
final class WatchHubInterleavingTest {
    private static final long NOW = 0;
    private static final long FIRST_REVISION = 2;

    /// Nothing is queued for the hub while it has no watcher.
    @Test
    void theFirstWatcherMissesNothingAfterItsCreation() {
        on(() -> new Watched().watchFrom(NOW)).thread(watched -> watched.put().put()).explore(120);
    }

    @Test
    void aWatcherFromThePastGetsEachEventOnceAndBeforeItsProgress() {
        on(() -> new Watched().put().watchFrom(FIRST_REVISION))
                .thread(watched -> watched.put().put())
                .thread(Watched::requestProgress)
                .explore(50);
    }

    @Test
    void aWatcherGetsTheEventsThatAReplacedStateHasSkipped() {
        on(() -> new Watched().watchFrom(FIRST_REVISION))
                .thread(watched -> watched.replaceState().requestProgress().put())
                .explore(40);
    }

    private static Interleavings<Watched> on(Supplier<Watched> hubs) {
        return Interleavings.of(hubs)
                .ignoring(
                        ScriptedStore.class,
                        RecordingSink.class,
                        TextEvents.class,
                        Bytes.class,
                        KeyInterval.class,
                        // Used by the hub's thread alone.
                        WatcherTable.class,
                        WatcherMemory.class,
                        IntervalTree.class,
                        SyncedWatcherIndex.class,
                        UnsyncedWatchers.class,
                        WatcherGroup.class,
                        WatchSendQueue.class,
                        HistoryRead.class,
                        EventFragmenter.class)
                .stop(Watched::stop)
                .check(Watched::check);
    }

    /// A hub with one stream. History is read on the hub's thread, and its result is queued behind
    /// all that has come meanwhile.
    private static final class Watched {
        private final ScriptedStore store = new ScriptedStore();
        private final RecordingSink client = new RecordingSink();
        private final WatchHub hub =
                new WatchHub(store, new TextEvents(), Runnable::run, 0, this::failed);
        private final HubWatchStream stream = hub.open(client);
        private long start;
        private Throwable failure;

        Watched() {
            hub.start();
        }

        private void failed(Throwable cause) {
            failure = cause;
        }

        Watched watchFrom(long revision) {
            start = revision;
            var all = new KeyInterval(KeyInterval.OPEN_END, KeyInterval.OPEN_END);
            var selection = new EventSelection(all, false, false, false);
            stream.create(new WatcherSpec(0, selection, revision, false, false));
            return this;
        }

        Watched put() {
            hub.changed(List.of(commit()));
            return this;
        }

        Watched replaceState() {
            commit();
            hub.replaced();
            return this;
        }

        private RevisionEvents commit() {
            return store.commit(List.of(new ScriptedStore.Change("key", Optional.of("value"))));
        }

        Watched requestProgress() {
            stream.requestProgress();
            return this;
        }

        /// The hub's thread ends when it has emptied its queue.
        void stop() {
            hub.run(hub::close);
        }

        void check() {
            assertThat(failure).isNull();
            List<WatchMessage> messages = client.take();
            assertThat(messages.getFirst()).isInstanceOf(WatchMessage.Created.class);
            long next = start == NOW ? messages.getFirst().revision() + 1 : start;
            for (WatchMessage message : messages) {
                if (message instanceof WatchMessage.Progress progress) {
                    assertThat(progress.revision()).as("progress").isEqualTo(next - 1);
                } else if (message instanceof WatchMessage.Events events) {
                    for (byte[] event : TextEvents.encoded(events.batch())) {
                        assertThat(new String(event, StandardCharsets.UTF_8)).endsWith("@" + next);
                        next++;
                    }
                }
            }
            assertThat(next - 1).as("the last event").isEqualTo(store.open().revision());
        }
    }
}
