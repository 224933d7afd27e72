package io.leme.store.ratis.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LogHoldTest {
    private static final long GIB = 1L << 30;

    private final ManualTicker ticker = new ManualTicker();
    private final LogHold hold = new LogHold(100, 7 * GIB, 1000, ticker);

    @Test
    void itLastsWhileBytesOrEntriesArrive() {
        for (int entry = 101; entry <= 110; entry++) {
            ticker.advance(LogHold.MAX_IDLE);
            assertThat(hold.check(200, 7 * GIB)).isEmpty();
            hold.progressed();
            ticker.advance(LogHold.MAX_IDLE);
            assertThat(hold.check(200, 7 * GIB)).isEmpty();
            hold.acknowledged(entry);
        }

        ticker.advance(LogHold.MAX_IDLE.plusSeconds(1));
        hold.acknowledged(110);

        assertThat(hold.check(200, 7 * GIB)).hasValue("it has made no progress for 10 minutes");
    }

    @Test
    void memberGetsTimeToVerifyALargeCheckpoint() {
        hold.setCheckpointBytes(75 * GIB);
        ticker.advance(Duration.ofMinutes(90));
        assertThat(hold.check(200, 7 * GIB)).isEmpty();

        ticker.advance(Duration.ofSeconds(1));
        assertThat(hold.check(200, 7 * GIB)).hasValue("it has made no progress for 90 minutes");
    }

    @Test
    void onlyTheBytesThatTheMemberLacksCount() {
        hold.setCheckpointBytes(5 * GIB);
        assertThat(hold.check(200, 13 * GIB)).isEmpty();

        hold.acknowledged(200);

        assertThat(hold.check(300, 19 * GIB)).isEmpty();
        assertThat(hold.check(301, 19 * GIB + 1))
                .hasValue("it is more than 6442450944 bytes behind");
    }

    @Test
    void smallEntriesAreBoundedByTheirNumber() {
        assertThat(hold.check(1100, 7 * GIB)).isEmpty();
        assertThat(hold.check(1101, 7 * GIB)).hasValue("it is more than 1000 entries behind");
    }
}
