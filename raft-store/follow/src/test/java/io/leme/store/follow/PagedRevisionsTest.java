package io.leme.store.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.leme.store.command.FollowChange;
import io.leme.store.command.KeyVersion;
import io.leme.store.error.StoreError;
import io.leme.wire.history.ChangesRequest;
import io.leme.wire.history.ChangesResponse;
import io.leme.wire.kv.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class PagedRevisionsTest {
    private static final long REVISION = 7;
    private static final int PAGE = 1000;
    private static final int EVENTS = 3 * PAGE;

    private final List<FollowChange.Events> log = new ArrayList<>();

    @Test
    void aRevisionGoesOnWhereItsCopyStoppedAndEndsWithItsLastPage() {
        new PagedRevisions(PagedRevisionsTest::page)
                .copy(REVISION, REVISION, new EventBatcher(REVISION, 5, log::add));

        assertThat(log).extracting(FollowChange.Events::complete).containsExactly(false, true);
        assertThat(
                        log.stream()
                                .flatMap(part -> part.versions().stream())
                                .map(KeyVersion::sub)
                                .toList())
                .isEqualTo(LongStream.range(5, EVENTS).boxed().toList());
    }

    @Test
    void aSourceThatCannotServeThePagesIsReportedAsCompacted() {
        Status compacted = Status.OUT_OF_RANGE.withDescription(StoreError.COMPACTED.text());
        for (Status status : List.of(Status.UNIMPLEMENTED, compacted)) {
            var pages =
                    new PagedRevisions(_ -> {
                        throw status.asRuntimeException();
                    });
            var target = new EventBatcher(REVISION, 0, log::add);

            assertThatThrownBy(() -> pages.copy(REVISION, REVISION, target))
                    .hasMessage("the source has compacted revisions that were not copied");
        }
    }

    private static ChangesResponse page(ChangesRequest request) {
        ChangesResponse.Builder page = ChangesResponse.newBuilder();
        int first = request.getStart().getSubRevision();
        for (int sub = first; sub < first + PAGE; sub++) {
            page.addChangesBuilder()
                    .getEventBuilder()
                    .setType(Event.EventType.DELETE)
                    .getKvBuilder()
                    .setKey(ByteString.copyFromUtf8("k" + sub))
                    .setModRevision(request.getFromRevision());
        }
        if (first + PAGE < EVENTS) {
            page.getNextBuilder().setRevision(REVISION).setSubRevision(first + PAGE);
        }
        return page.build();
    }
}
