package io.leme.gateway.storage.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.LemeClient;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.Kv;
import io.leme.client.kv.RangeOptions;
import io.leme.gateway.config.HistoryRetention;
import io.leme.testbed.cluster.EtcdProcess;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Rounds of compaction on a real etcd.
@Tag("process")
class CompactorTest {
    private static final ByteSequence CHANGED = ByteSequence.utf8("/registry/x");

    private final AtomicInteger noted = new AtomicInteger();
    private EtcdProcess etcd;
    private LemeClient client;
    private Kv kv;

    @BeforeEach
    void startEtcd(@TempDir Path directory) throws IOException {
        etcd = EtcdProcess.start(directory);
        client = EtcdStoreContract.clientOf(etcd);
        kv = client.kv();
    }

    @AfterEach
    void stopEtcd() throws InterruptedException {
        if (client != null) {
            client.close();
            etcd.close();
        }
    }

    @Test
    void whatWasReplacedBeforeTheLastRoundIsForgotten() {
        Compactor compactor = compactor();
        long old = change();
        compactor.run();
        long recent = change();
        change();
        assertThat(isKept(old)).isTrue();

        compactor.run();

        assertThat(isKept(old)).isFalse();
        assertThat(isKept(recent)).isTrue();
        assertThat(kv.get(Compactor.KEY).first().orElseThrow().value().toUtf8())
                .as("what kube-apiserver writes there")
                .isEqualTo(Long.toString(recent - 1));
        assertThat(noted).hasValue(2);
    }

    @Test
    void oneOfSeveralCompactsAndAnotherGoesOnWhenItIsGone() {
        Compactor first = compactor();
        Compactor other = compactor();
        change();
        first.run();
        long between = change();
        other.run();
        first.run();
        assertThat(isKept(between)).as("after a turn of the first").isTrue();

        other.run();
        assertThat(isKept(between)).as("after a turn that was not the other's").isTrue();

        other.run();
        assertThat(isKept(between)).as("when the first has stopped").isFalse();
    }

    @Test
    void aStoreThatSomebodyElseCompactedIsCompactedOn() {
        Compactor compactor = compactor();
        compactor.run();
        kv.compact(change(), false);
        compactor.run();
        long old = change();
        compactor.run();
        assertThat(isKept(old)).isTrue();

        compactor.run();

        assertThat(isKept(old)).isFalse();
    }

    @Test
    void aRetainingCompactorKeepsTheTurnAndFallsBackOnAnEtcd() {
        List<String> log = new ArrayList<>();
        var retaining = retaining(kv, log::add);
        var othersWindow = new ReadWindow();
        var other = new Compactor(kv, othersWindow, () -> {});
        long old = change();
        long first = change();
        for (int i = 0; i < 2; i++) {
            retaining.run();
            other.run();
        }
        assertThat(isKept(old)).as("after rounds of another process").isTrue();

        retaining.run();
        other.run();

        assertThat(isKept(old)).isFalse();
        assertThat(isKept(first)).isTrue();
        assertThat(othersWindow.oldest()).isEqualTo(first);
        assertThat(log).singleElement().asString().contains("etcd");
    }

    @Test
    void aStoreThatRefusesWritesForLackOfSpaceIsCompactedWithoutAFailure() {
        InvocationHandler refusesPuts =
                (_, method, arguments) -> {
                    if (method.getName().equals("put")) {
                        throw new StoreException(
                                ErrorFamily.UNKNOWN_OUTCOME,
                                ErrorReason.NO_SPACE.code(),
                                ErrorReason.NO_SPACE.text());
                    }
                    return method.invoke(kv, arguments);
                };
        var full =
                (Kv)
                        Proxy.newProxyInstance(
                                Kv.class.getClassLoader(), new Class<?>[] {Kv.class}, refusesPuts);
        var compactor = retaining(full, _ -> {});
        long old = change();
        change();

        for (int round = 0; round < 3; round++) {
            compactor.run();
        }

        assertThat(isKept(old)).isFalse();
    }

    private RetainingCompactor retaining(Kv store, Consumer<String> log) {
        var history =
                new RetainedHistory(
                        client.history(),
                        () -> new RetainedHistory.Members(1, List.of()),
                        new HistoryRetention(Optional.of(Duration.ofDays(1)), OptionalLong.empty()),
                        Duration.ZERO,
                        InstantSource.system(),
                        log);
        return new RetainingCompactor(store, new ReadWindow(), history, () -> {});
    }

    private Compactor compactor() {
        return new Compactor(kv, new ReadWindow(), noted::incrementAndGet);
    }

    private long change() {
        return kv.put(CHANGED, ByteSequence.utf8("{}")).revision();
    }

    /// Whether the store can still be read as it was then.
    private boolean isKept(long revision) {
        try {
            kv.range(KeyRange.single(CHANGED), RangeOptions.standard().withRevision(revision));
            return true;
        } catch (StoreException gone) {
            assertThat(gone.reason()).isEqualTo(ErrorReason.COMPACTED);
            return false;
        }
    }
}
