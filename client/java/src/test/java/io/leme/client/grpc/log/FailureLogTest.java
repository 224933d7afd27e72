package io.leme.client.grpc.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;
import org.slf4j.helpers.SubstituteLogger;

final class FailureLogTest {
    @Test
    void theLoggerOfTheJdkStandsInOnlyForAMissingLibrary() {
        List<LogRecord> records = new CopyOnWriteArrayList<>();
        var failure = new IllegalStateException("compacted");
        Logger ofJdk = Logger.getLogger("io.leme.client");
        ofJdk.setFilter(record -> !records.add(record));
        try {
            FailureLog.error(NOPLogger.NOP_LOGGER, "ended", failure);
            FailureLog.warn(NOPLogger.NOP_LOGGER, "lost", failure);
            FailureLog.error(new SubstituteLogger("library", null, true), "logged", failure);
        } finally {
            ofJdk.setFilter(null);
        }

        assertThat(records).extracting(LogRecord::getMessage).containsExactly("ended", "lost");
        assertThat(records).extracting(LogRecord::getThrown).containsOnly(failure);
    }
}
