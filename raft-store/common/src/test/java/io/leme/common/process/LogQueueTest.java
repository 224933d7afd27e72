package io.leme.common.process;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogQueueTest {
    private final LoggerContext context = new LoggerContext();
    private final Logger log = context.getLogger(Logger.ROOT_LOGGER_NAME);
    private final CompletableFuture<Void> writable = new CompletableFuture<>();
    private final List<String> written = new CopyOnWriteArrayList<>();
    private LogQueue queue;

    @BeforeEach
    void theOutputHangs() {
        context.setMDCAdapter(new LogbackMDCAdapter());
        log.addAppender(
                new OutputStreamAppender<>() {
                    @Override
                    public void doAppend(ILoggingEvent event) {
                        writable.join();
                        written.add(event.getFormattedMessage());
                    }
                });
        queue = new LogQueue(context);
        queue.start();
    }

    @Test
    void linesBeyondTheBoundAreDroppedAndCounted() {
        String large = "x".repeat(LogQueue.MAX_BYTES / 2);
        log.error("first");
        for (int i = 0; i < 3; i++) {
            log.error(large);
        }

        writable.complete(null);
        queue.end();
        log.info("last");

        assertThat(written)
                .containsExactly(
                        "first",
                        large,
                        "2 lines of the log were dropped, because its output was slow",
                        "last");
    }

    @Test
    void theEndOfTheProcessWaitsOnlyOnce() {
        queue.end();

        for (int i = 0; i < 100; i++) {
            log.error("halting");
        }

        assertThat(written).isEmpty();
    }
}
