package io.leme.store.follow;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.leme.store.error.StoreError;
import io.leme.wire.history.ChangesRequest;
import io.leme.wire.history.ChangesResponse;
import io.leme.wire.history.KeyRange;
import io.leme.wire.rpc.WatchResponse;
import java.util.function.Function;

/// Reads the revisions that a watch has left out when it ended as compacted. A Leme also ends a
/// watch like that at a deletion that is too large to send, but still serves it in pages.
record PagedRevisions(Function<ChangesRequest, ChangesResponse> source) {
    /// Copies the revisions from `first` to `last`, both inclusive.
    ///
    /// @throws FollowException if they are really compacted
    void copy(long first, long last, EventBatcher target) {
        if (first > last) {
            throw compacted();
        }
        ChangesRequest.Builder request =
                ChangesRequest.newBuilder()
                        .addRanges(
                                KeyRange.newBuilder()
                                        .setKey(SourceMember.ALL_KEYS)
                                        .setRangeEnd(SourceMember.ALL_KEYS))
                        .setFromRevision(first)
                        .setToRevision(last)
                        .setMaxBytes(EventBatcher.MAX_BYTES);
        ChangesResponse page;
        do {
            page = read(request.build());
            WatchResponse.Builder events = WatchResponse.newBuilder().setFragment(page.hasNext());
            page.getChangesList().forEach(change -> events.addEvents(change.getEvent()));
            target.add(events.build());
            request.setStart(page.getNext());
        } while (page.hasNext());
        target.flush();
    }

    private ChangesResponse read(ChangesRequest request) {
        try {
            return source.apply(request);
        } catch (StatusRuntimeException refused) {
            boolean isEtcd = refused.getStatus().getCode() == Status.Code.UNIMPLEMENTED;
            throw isEtcd || SourceMember.is(refused, StoreError.COMPACTED) ? compacted() : refused;
        }
    }

    private static FollowException compacted() {
        return new FollowException("the source has compacted revisions that were not copied");
    }
}
