package io.leme.gateway.storage.watch;

import static io.leme.gateway.storage.StorageSamples.selection;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.watch.WatchedPods.Pod;
import io.leme.gateway.storage.watch.WatchedPods.Write;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Random writes, selectors, speeds of readers, trims, new lists and compactions. Each reader has
/// to get exactly the events that a plain model derives from the log of writes.
class CursorWatchModelTest {
    private static final int STEPS = 300;
    private static final long READ_BACK_BYTES = 12_000;

    private static final List<Selector> SELECTORS =
            List.of(
                    new Selector("", "", "", _ -> true),
                    new Selector("a", "", "", pod -> isIn(pod, "a")),
                    new Selector("", "", "metadata.namespace=b", pod -> isIn(pod, "b")),
                    new Selector("", "color=red", "", pod -> pod.color().equals("red")),
                    new Selector("", "", "spec.nodeName=n1", pod -> pod.node().equals("n1")),
                    new Selector("", "", "spec.nodeName=", pod -> pod.node().isEmpty()),
                    new Selector("", "", "spec.nodeName!=n1", pod -> !pod.node().equals("n1")),
                    new Selector("", "", "metadata.name=x", pod -> pod.name().name().equals("x")),
                    new Selector(
                            "b", "", "metadata.name=y", pod -> pod.name().path().equals("b/y")),
                    new Selector(
                            "a",
                            "color!=red",
                            "spec.nodeName=n2",
                            pod ->
                                    isIn(pod, "a")
                                            && pod.color().equals("blue")
                                            && pod.node().equals("n2")));

    private record Selector(String namespace, String labels, String fields, Predicate<Pod> model) {
        boolean selects(Pod pod) {
            return pod != null && model.test(pod);
        }
    }

    private record Event(long revision, String text) {}

    @Test
    void everyReaderGetsItsEventsOnceAndInOrder() {
        IntStream.range(0, 5).forEach(CursorWatchModelTest::run);
    }

    @Test
    @Tag("slow")
    void alsoWithManySeeds() {
        IntStream.range(5, Integer.getInteger("leme.watch.seeds", 20))
                .forEach(CursorWatchModelTest::run);
    }

    private static void run(int seed) {
        try (var pods = new WatchedPods(READ_BACK_BYTES)) {
            new Run(pods, new Random(seed)).run();
        } catch (AssertionError | InterruptedException failure) {
            throw new AssertionError("seed " + seed, failure);
        }
    }

    private static boolean isIn(Pod pod, String namespace) {
        return pod.name().namespace().equals(namespace);
    }

    private static final class Run {
        private final WatchedPods pods;
        private final Random random;
        private final List<Reader> readers = new ArrayList<>();
        private long compacted;

        Run(WatchedPods pods, Random random) {
            this.pods = pods;
            this.random = random;
        }

        void run() throws InterruptedException {
            for (int i = 0; i < STEPS; i++) {
                step();
                readers.forEach(Reader::readSome);
            }

            pods.follow(pods.keys.revision());
            for (Reader each : readers) {
                each.readToEnd();
            }
        }

        private void step() {
            int choice = random.nextInt(200);
            long cached = pods.history.revision();
            if (choice < 80) {
                var name = new NamespacedName(any("a", "b"), any("x", "y", "z"));
                pods.put(new Pod(name, any("red", "blue"), any("", "n1", "n2")));
            } else if (choice < 90) {
                pods.deleteAll(any("a/", "b/", "a/x", "b/y", "b/z"));
            } else if (choice < 100) {
                pods.keys.touch("/registry/secrets/a/x");
            } else if (choice < 160) {
                pods.follow(random.nextLong(cached, pods.keys.revision() + 1));
            } else if (choice < 180) {
                pods.history.shrinkTo(random.nextInt(6));
            } else if (choice < 192) {
                readers.add(new Reader(SELECTORS.get(random.nextInt(SELECTORS.size()))));
            } else if (choice < 196) {
                readers.forEach(each -> each.watch.releaseSnapshot());
            } else if (choice < 199) {
                pods.watches.skipTo(pods.keys.revision());
            } else {
                compacted = random.nextLong(compacted, cached + 1);
                pods.keys.compact(compacted);
            }
        }

        private String any(String... values) {
            return values[random.nextInt(values.length)];
        }

        /// Polls like an event loop: after an empty poll, only when it is told to.
        private final class Reader {
            private final Selector selector;
            private final long start;
            private final CursorWatch watch;
            private final int slowness = 1 << random.nextInt(9);
            private final List<Event> expected = new ArrayList<>();
            private final Semaphore ready = new Semaphore(1);
            private int modeledWrites;
            private int received;
            private boolean expired;

            Reader(Selector selector) {
                this.selector = selector;
                boolean withState = random.nextBoolean();
                start =
                        withState
                                ? pods.history.revision()
                                : random.nextLong(1, pods.keys.revision() + 1);
                List<ApiObject> state = withState ? state() : List.of();
                var query =
                        new WatchQuery(
                                selection(selector.namespace, selector.labels, selector.fields),
                                withState
                                        ? new WatchQuery.Start.WithState(
                                                new ReadVersion.Any(), true)
                                        : new WatchQuery.Start.After(start),
                                false,
                                Duration.ofHours(1));
                watch =
                        pods.watches.open(
                                query, withState && random.nextInt(4) == 0 ? null : state, start);
                watch.whenReady(ready::release);
            }

            private List<ApiObject> state() {
                List<ApiObject> state = new ArrayList<>();
                for (Write each : pods.stateAt(start).values()) {
                    if (selector.selects(each.after())) {
                        ApiObject object = each.after().at(each.revision());
                        state.add(object);
                        expected.add(
                                new Event(start, text("ADDED", each.after().at(each.revision()))));
                    }
                }
                expected.add(new Event(start, new WatchSignal.Bookmark(start, true).toString()));
                return state;
            }

            private void model() {
                for (Write each : pods.log.subList(modeledWrites, pods.log.size())) {
                    boolean was = selector.selects(each.before());
                    boolean is = selector.selects(each.after());
                    if (each.revision() > start && (was || is)) {
                        String type = is ? (was ? "MODIFIED" : "ADDED") : "DELETED";
                        Pod shown = is ? each.after() : each.before();
                        expected.add(
                                new Event(each.revision(), text(type, shown.at(each.revision()))));
                    }
                }
                modeledWrites = pods.log.size();
            }

            void readSome() {
                if (random.nextInt(slowness) == 0) {
                    read(1 + random.nextInt(8));
                }
            }

            void readToEnd() throws InterruptedException {
                read(Integer.MAX_VALUE);
                while (!expired && bookmark() < pods.keys.revision()) {
                    assertThat(ready.tryAcquire(4, TimeUnit.MINUTES)).as("is woken").isTrue();
                    ready.release();
                    read(Integer.MAX_VALUE);
                }
                assertThat(expired || received == expected.size()).as("has all events").isTrue();
            }

            private void read(int signals) {
                model();
                for (int i = 0; i < signals && !expired && ready.tryAcquire(); i++) {
                    WatchSignal signal = watch.poll();
                    if (signal != null) {
                        ready.release();
                        check(signal);
                    }
                }
                long bookmark = expired ? -1 : bookmark();
                if (bookmark >= 0) {
                    assertThat(expected.stream().filter(each -> each.revision <= bookmark).count())
                            .as("events up to the bookmark %d of %s", bookmark, selector)
                            .isEqualTo(received);
                }
            }

            /// -1 while there can be none.
            private long bookmark() {
                watch.lock.lock();
                try {
                    return watch.isResumable() && !watch.isEnded() ? watch.deliveredRevision() : -1;
                } finally {
                    watch.lock.unlock();
                }
            }

            private void check(WatchSignal signal) {
                if (signal instanceof WatchSignal.Failed(var status)) {
                    expired = true;
                    assertThat(status.code()).isEqualTo(410);
                    assertThat(
                                    watch.deliveredRevision() < compacted
                                            || (start < compacted
                                                    && received < expected.size()
                                                    && expected.get(received).revision == start))
                            .as("only a compacted revision expires")
                            .isTrue();
                    return;
                }
                assertThat(received)
                        .as("no more events than in the model")
                        .isLessThan(expected.size());
                assertThat(
                                signal instanceof WatchSignal.Changed(var type, var object, _)
                                        ? text(type.name(), object)
                                        : signal.toString())
                        .isEqualTo(expected.get(received++).text);
            }

            private static String text(String type, ApiObject object) {
                return type + " " + new String(object.json(), StandardCharsets.UTF_8);
            }
        }
    }
}
