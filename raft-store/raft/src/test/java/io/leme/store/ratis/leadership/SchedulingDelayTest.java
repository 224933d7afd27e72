package io.leme.store.ratis.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.leme.store.base.ManualTicker;
import java.time.Duration;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class SchedulingDelayTest {
    private final ManualTicker ticker = new ManualTicker();
    private final SchedulingDelay delay =
            new SchedulingDelay(Duration.ofMillis(100), ticker.nanos());
    private final ElectionTimeout timeout = new ElectionTimeout(ticker, Duration.ofSeconds(1));

    @Test
    void ticksThatAreAlwaysLateLengthenTheElectionTimeout() {
        assertThat(timeoutAfter(20, 130)).hasSeconds(3);
        assertThat(timeoutAfter(20, 900)).hasSeconds(5);
    }

    @Test
    void pausesAndShortDelaysDoNot() {
        assertThat(timeoutAfter(20, 108)).hasSeconds(1);
        assertThat(timeoutAfter(3, 5_000)).hasSeconds(1);
    }

    @Test
    void theSlowTicksOfAnIdleMemberAreNotLate() {
        delay.expect(Duration.ofSeconds(1));

        assertThat(timeoutAfter(20, 1_000)).hasSeconds(1);
    }

    @Test
    void aLongPauseIsLoggedButASlowStartIsNot() {
        var logger = (Logger) LoggerFactory.getLogger(SchedulingDelay.class);
        var log = new ListAppender<ILoggingEvent>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(log);
        try {
            var _ = timeoutAfter(1, 9_000);
            var _ = timeoutAfter(1, 1_000);
            var _ = timeoutAfter(1, 2_100);
        } finally {
            logger.detachAppender(log);
            logger.setLevel(null);
        }

        // Members of other tests use this logger too.
        assertThat(log.list)
                .filteredOn(line -> line.getThreadName().equals(Thread.currentThread().getName()))
                .extracting(ILoggingEvent::getFormattedMessage)
                .singleElement()
                .asString()
                .startsWith("a timer is 2000 ms late");
    }

    private Duration timeoutAfter(int ticks, long millisEach) {
        for (int i = 0; i < ticks; i++) {
            ticker.advance(Duration.ofMillis(millisEach));
            delay.tick(ticker.nanos());
            timeout.allowFor(delay);
        }
        return Duration.ofNanos(timeout.nanos());
    }
}
