package io.leme.store.rpc.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Compact;
import io.leme.store.error.StoreError;
import io.leme.store.mvcc.ReadView;
import io.leme.wire.history.LocateRequest;
import io.leme.wire.history.LocateResponse;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Revisions 2 and 3 have no stamp; 4 to 7 are of one size, at the times 40 to 70.
final class LocationsTest {
    @AutoClose private StateUnderTest state;

    @BeforeEach
    void write(@TempDir Path root) {
        state = new StateUnderTest(root, BackendKind.HEAP.factory());
        state.apply(StateUnderTest.put("a", "v"), StateUnderTest.put("a", "v"));
        state.useStamps();
        for (long time = 40; time <= 70; time += 10) {
            state.applyAt(time, CommandAuthor.NONE, StateUnderTest.put("a", "v"));
        }
    }

    @Test
    void aTimeFindsTheRevisionThatWasCurrent() {
        assertThat(
                        LongStream.of(39, 40, 59, 60, 999)
                                .map(time -> found(request().setTimeMillis(time))))
                .containsExactly(0L, 4L, 5L, 6L, 7L);
    }

    @Test
    void aTimeIsUncertainWhileALateRevisionMayHaveExisted() {
        state.applyAt(100, CommandAuthor.late(20), StateUnderTest.put("a", "v"));

        assertThat(
                        LongStream.of(65, 79, 80, 99, 100)
                                .filter(time -> find(request().setTimeMillis(time)).getUncertain()))
                .containsExactly(80L, 99L);
        assertThat(find(request()).getNewest().getStamp().getLate()).isTrue();
    }

    @Test
    void aSizeFindsTheOldestRevisionWithNoMoreHistoryAfterIt() {
        long each = find(request().setRevision(4)).getFound().getStamp().getHistoryBytes();

        assertThat(
                        LongStream.of(-1, 0, each - 1, each, 2 * each, Long.MAX_VALUE)
                                .map(bytes -> found(request().setHistoryBytes(bytes))))
                .containsExactly(0L, 7L, 7L, 6L, 5L, 4L);
    }

    @Test
    void theBoundsFollowCompactions() {
        state.apply(new Compact(3));
        LocateResponse partly = find(request());
        state.apply(new Compact(5));
        LocateResponse stamped = find(request());

        assertThat(partly.getOldest().getRevision()).isEqualTo(3);
        assertThat(partly.getOldest().hasStamp()).isFalse();
        assertThat(partly.getOldestStamped().getRevision()).isEqualTo(4);
        assertThat(stamped.getOldest()).isEqualTo(stamped.getOldestStamped());
        assertThat(stamped.getOldest().getStamp().getTimeMillis()).isEqualTo(50);
        assertThat(stamped.getFound()).isEqualTo(stamped.getNewest());
        assertThat(found(request().setTimeMillis(49))).isZero();
        assertThatThrownBy(() -> find(request().setRevision(4)))
                .hasMessage(StoreError.COMPACTED.text());
        assertThatThrownBy(() -> find(request().setRevision(8)))
                .hasMessage(StoreError.FUTURE_REVISION.text());
    }

    private static LocateRequest.Builder request() {
        return LocateRequest.newBuilder();
    }

    /// 0 if none is found.
    private long found(LocateRequest.Builder request) {
        return find(request).getFound().getRevision();
    }

    private LocateResponse find(LocateRequest.Builder request) {
        try (ReadView view = state.applier().open()) {
            return Locations.find(request.build(), view).build();
        }
    }
}
