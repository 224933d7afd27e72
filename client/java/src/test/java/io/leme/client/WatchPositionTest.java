package io.leme.client;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.leme.client.fake.RecordedWatch;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.watch.WatchRequest;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.WatchResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Watchers whose store compacts or goes back while they have no events.
final class WatchPositionTest extends WatcherTestBase {
    private final RecordedWatch busy = new RecordedWatch();

    @Test
    @Tag("slow")
    void aQuietWatcherResumesAfterACompaction() throws Exception {
        long quiet = watchQuietly();
        etcd.kill();
        store.compact(quiet);
        store.put("a", "1");
        etcd.start();

        assertThat(seen.next(2)).containsExactly("disconnected", "put a=1@" + (quiet + 2));
    }

    @Test
    @Tag("slow")
    void aQuietWatcherEndsIfTheCompactionMayHideAnEvent() throws Exception {
        watchQuietly();
        etcd.kill();
        store.put("a", "1");
        long compacted = store.put("b", "1");
        store.compact(compacted);
        etcd.start();

        assertThat(seen.next(2)).containsExactly("disconnected", "compacted " + compacted);
    }

    @Test
    @Tag("slow")
    void progressThatHasOvertakenAnEventIsNotReliedOn() throws Exception {
        long quiet = watchQuietly();
        var late =
                KeyValue.newBuilder()
                        .setKey(ByteString.copyFromUtf8("a"))
                        .setModRevision(quiet - 1);
        etcd.watch().send(WatchResponse.newBuilder().addEvents(Event.newBuilder().setKv(late)));
        assertThat(seen.next()).isEqualTo("put a=@" + (quiet - 1));
        etcd.kill();
        store.compact(quiet + 1);
        store.put("a", "1");
        etcd.start();

        assertThat(seen.next(2)).containsExactly("disconnected", "compacted " + (quiet + 1));
    }

    @Test
    void aWatcherEndsIfTheStoreHasGoneBack() throws Exception {
        store.put("b", "1");
        watch(ALL_A);
        etcd.kill();
        store.reset(1);
        etcd.start();

        assertThat(seen.nextChanges(1).get(0))
                .startsWith("error OUT_OF_RANGE")
                .contains("future revision");
    }

    @Test
    void aMemberThatOnlyLagsEndsNoWatcher() throws Exception {
        store.put("b", "1");
        watch(ALL_A);
        etcd.watch().lagBy(1);
        etcd.watch().drop(Status.UNAVAILABLE);
        eventually(() -> etcd.faults().requestCount() == 1);
        client.kv().put(ByteSequence.utf8("b"), ByteSequence.empty());

        store.put("a", "1");

        assertThat(seen.nextChanges(1)).containsExactly("put a=1@4");
    }

    @Test
    void aStoreThatHasGoneBackIsListedAgain() throws Exception {
        listAndReset(1);
        store.put("a2", "new");
        etcd.start();

        assertThat(seen.next()).isEqualTo("list [a2]@2");
    }

    @Test
    void anotherClusterIsListedAgainWhateverItsRevision() throws Exception {
        listAndReset(2);
        store.put("a2", "new");
        store.put("a2", "new");
        store.put("a2", "new");
        etcd.start();

        assertThat(seen.next()).isEqualTo("list [a2]@4");
    }

    private void listAndReset(long cluster) throws Exception {
        store.put("a1", "old");
        client.watches().listAndWatch(ALL_A.keys(), seen).created().get();
        store.put("a1", "old");
        assertThat(seen.next(2)).containsExactly("list [a1]@2", "put a1=old@3");
        etcd.kill();
        store.reset(cluster);
    }

    /// Watches beside a busy watcher, until the client has received progress.
    ///
    /// @return the revision of that progress, which the store's is one above
    private long watchQuietly() throws Exception {
        watch(ALL_A);
        var request = WatchRequest.of(KeyRange.prefix(ByteSequence.utf8("b")));
        client.watches().watch(request, busy).created().get();
        store.put("b", "1");
        long quiet = store.put("b", "2");
        int before = etcd.watch().progressAnswers();
        eventually(() -> etcd.watch().progressAnswers() > before);
        store.put("b", "3");
        busy.next(3);
        return quiet;
    }
}
