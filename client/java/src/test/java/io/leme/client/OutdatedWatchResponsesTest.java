package io.leme.client;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.WatchResponse;
import org.junit.jupiter.api.Test;

/// Watchers against a server that sends events and progress from before the requested revision, as
/// older etcds do.
class OutdatedWatchResponsesTest extends WatcherTestBase {
    @Test
    void eventsBeforeTheStartRevisionAreDropped() throws Exception {
        watch(ALL_A.withStartRevision(10));

        etcd.watch().send(events(8));
        etcd.watch().send(events(9, 10, 10, 11));

        assertThat(seen.next(3)).containsExactly("put a=@10", "put a=@10", "put a=@11");
    }

    @Test
    void aRevisionStaysCompleteAcrossFragmentsThatBeginTooEarly() throws Exception {
        watch(ALL_A.withStartRevision(10));

        etcd.watch().send(events(9).setFragment(true));
        etcd.watch().send(events(9, 10).setFragment(true));
        etcd.watch().send(events(10));
        etcd.watch().send(progress(12));

        assertThat(seen.next(3)).containsExactly("put a=@10", "put a=@10", "progress 12");
    }

    @Test
    void theCompleteRevisionsOfAFragmentAreDeliveredAndNotAskedForAgain() throws Exception {
        watch(ALL_A.withStartRevision(10));

        etcd.watch().send(events(10, 11, 12).setFragment(true));
        assertThat(seen.next(2)).containsExactly("put a=@10", "put a=@11");
        etcd.watch().drop(Status.UNAVAILABLE);

        assertEventually(() -> assertThat(etcd.watch().starts()).containsExactly(10L, 12L));
    }

    @Test
    void aResumedWatcherDoesNotGoBackBehindItsProgress() throws Exception {
        watch(ALL_A);
        while (store.revision() < 20) {
            store.put("b", "not watched");
        }
        etcd.watch().send(progress(20));
        assertThat(seen.next()).isEqualTo("progress 20");
        etcd.watch().drop(Status.UNAVAILABLE);
        assertEventually(() -> assertThat(etcd.watch().starts()).containsExactly(0L, 21L));

        etcd.watch().send(progress(19));
        etcd.watch().send(events(20));
        etcd.watch().send(progress(20));
        etcd.watch().send(events(21));

        assertThat(seen.nextChanges(2)).containsExactly("progress 20", "put a=@21");
    }

    @Test
    void progressBeforeTheStartRevisionIsDropped() throws Exception {
        watch(ALL_A.withStartRevision(10));

        etcd.watch().send(progress(5));
        etcd.watch().send(progress(10));

        assertThat(seen.next()).isEqualTo("progress 10");
    }

    @Test
    void eventsThatProgressHasOvertakenAreNotLost() throws Exception {
        watch(ALL_A.withStartRevision(10));

        etcd.watch().send(progress(12));
        etcd.watch().send(events(11));

        assertThat(seen.next(2)).containsExactly("progress 12", "put a=@11");
    }

    @Test
    void withoutAStartRevisionTheServerDecidesWhatIsNew() throws Exception {
        long revision = store.put("b", "not watched");
        watch(ALL_A);

        etcd.watch().send(events(revision));

        assertThat(seen.next()).isEqualTo("put a=@" + revision);
    }

    private static WatchResponse.Builder progress(long revision) {
        return WatchResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(revision));
    }

    private static WatchResponse.Builder events(long... revisions) {
        WatchResponse.Builder response = progress(revisions[revisions.length - 1]);
        for (long revision : revisions) {
            var pair = KeyValue.newBuilder().setKey(ByteString.copyFromUtf8("a"));
            response.addEvents(Event.newBuilder().setKv(pair.setModRevision(revision)));
        }
        return response;
    }
}
