package io.leme.store.rpc.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.BytePool;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.history.HistoryService.PageMemory;
import org.junit.jupiter.api.Test;

final class PageMemoryTest {
    private final BytePool pool = new BytePool(1 << 20);

    @Test
    void aPageEndsWhenOtherReadsHaveTheMemory() {
        var memory = new PageMemory(pool.newShare().newClaim(), () -> false);
        assertThat(memory.hasRoom(100_000)).isTrue();

        assertThat(pool.newShare().newClaim().tryGrow(900_000)).isTrue();

        assertThat(memory.hasRoom(200_000)).isFalse();
    }

    @Test
    void onlySmallPagesAreSentWhileClientsDoNotRead() {
        var memory = new PageMemory(pool.newShare().newClaim(), () -> true);

        assertThat(memory.hasRoom(1_000)).isTrue();
        assertThat(memory.hasRoom(40_000)).isFalse();
        memory.requireRoomToSend(50_000);
        assertThatThrownBy(() -> memory.requireRoomToSend(100_000))
                .hasMessage(StoreError.TOO_MANY_REQUESTS.text());
    }
}
