package io.leme.client;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.config.CallObserver;
import io.leme.client.watch.Watcher;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ListAndWatchTest extends WatcherTestBase {
    @Test
    void aChangeBetweenListAndWatchIsDelivered() throws Exception {
        store.put("a1", "1", "b", "1");
        beforeCall(2, () -> store.put("a2", "2"));

        assertThat(listAndWatch().created().get()).isEqualTo(2);
        assertThat(seen.next(2)).containsExactly("list [a1]@2", "put a2=2@3");
    }

    @Test
    void aCompactionDuringAnOutageLeadsToANewList() throws Exception {
        listAndWatch().created().get();
        store.put("a1", "1");
        assertThat(seen.next(2)).containsExactly("list []@1", "put a1=1@2");

        etcd.kill();
        store.delete("a1");
        store.compact(store.put("a2", "2"));
        etcd.start();

        assertThat(seen.next()).isEqualTo("list [a2]@4");
        store.delete("a2");
        assertThat(seen.next()).isEqualTo("del a2@5");
    }

    @Test
    void allPagesAreOfOneRevision() throws Exception {
        List<String> keys = putThreePages();
        beforeCall(2, () -> store.put("az", "1"));

        listAndWatch();

        assertThat(seen.next(2)).containsExactly("list " + keys + "@2", "put az=1@3");
    }

    @Test
    void aCompactionBetweenPagesStartsTheListAgain() throws Exception {
        List<String> keys = putThreePages();
        beforeCall(2, () -> store.compact(store.delete(keys.get(0))));

        listAndWatch();

        assertThat(seen.next()).isEqualTo("list " + keys.subList(1, keys.size()) + "@3");
    }

    @Test
    void theListOutlastsTheRequestTimeout() throws Exception {
        etcd.faults().unavailable(Integer.MAX_VALUE, "etcdserver: no leader");
        listAndWatch();

        clock.skipSeconds(Duration.ofDays(1).toSeconds());
        int before = etcd.faults().requestCount();
        eventually(() -> etcd.faults().requestCount() > before + 1);
        etcd.faults().unavailable(0, "");

        assertThat(seen.next()).isEqualTo("list []@1");
    }

    @Test
    void aRefusalEndsTheWatcher() throws Exception {
        etcd.watch().refuse("etcdserver: permission denied");

        listAndWatch();

        assertThat(seen.next(2).get(1)).startsWith("error PERMISSION_DENIED");
    }

    @Test
    void closeEndsTheStream() throws Exception {
        Watcher watcher = listAndWatch();
        eventually(() -> etcd.watch().openStreams() == 1);

        watcher.close();

        eventually(() -> etcd.watch().openStreams() == 0);
    }

    @Test
    void closingTheClientDuringTheListIsNoError() {
        etcd.faults().neverRespond(true);
        Watcher watcher = listAndWatch();

        client.close();

        assertThatThrownBy(watcher.created()::get).hasMessageContaining("closed by the caller");
        assertThat(seen.unread()).isEmpty();
    }

    private Watcher listAndWatch() {
        return client.watches().listAndWatch(ALL_A.keys(), seen);
    }

    private List<String> putThreePages() {
        List<String> keys = IntStream.rangeClosed(1000, 3000).mapToObj(i -> "a" + i).toList();
        store.put(keys.stream().flatMap(key -> Stream.of(key, "")).toArray(String[]::new));
        return keys;
    }

    /// Replaces the client by one that runs an action before its call of this number, from 1.
    private void beforeCall(int number, Runnable action) {
        AtomicInteger calls = new AtomicInteger();
        CallObserver observer =
                (method, endpoint) -> {
                    if (calls.incrementAndGet() == number) {
                        action.run();
                    }
                    return code -> {};
                };
        client.close();
        client =
                LemeClient.builder()
                        .endpoints(etcd.endpoint())
                        .requestTimeout(Duration.ofMinutes(4))
                        .observer(observer)
                        .build();
    }
}
