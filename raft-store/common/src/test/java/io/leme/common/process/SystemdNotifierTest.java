package io.leme.common.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.leme.fixtures.NotifySocket;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class SystemdNotifierTest {
    private static final long PID = 77;

    @TempDir Path folder;

    @Test
    @Tag("process")
    void messagesArriveInOrderAtAPath() throws IOException {
        try (var socket = new NotifySocket(folder.resolve("notify").toString())) {
            var notifier = new SystemdNotifier(Map.of("NOTIFY_SOCKET", socket.name()), PID);

            notifier.status("two\nREADY=1 lines, não");
            notifier.ready("serving");
            notifier.stopping();

            assertThat(socket.through("STOPPING=1"))
                    .containsExactly(
                            "STATUS=two READY=1 lines, não",
                            "READY=1|STATUS=serving",
                            "STOPPING=1|STATUS=stopping");
        }
    }

    @Test
    @Tag("process")
    void aStartThatCompletesDuringTheStopIsNotReported() throws IOException {
        try (var socket = NotifySocket.open()) {
            var notifier = new SystemdNotifier(Map.of("NOTIFY_SOCKET", socket.name()), PID);

            notifier.stopping();
            notifier.ready("serving");
            UnixDatagrams.send(socket.name(), "END");

            assertThat(socket.through("END")).containsExactly("STOPPING=1|STATUS=stopping", "END");
        }
    }

    @Test
    @Tag("process")
    void theWatchdogIsNotifiedRepeatedly() throws IOException {
        try (var socket = NotifySocket.open()) {
            var notifier =
                    new SystemdNotifier(
                            Map.of("NOTIFY_SOCKET", socket.name(), "WATCHDOG_USEC", "20000"), PID);

            for (int i = 0; i < 3; i++) {
                assertThat(socket.through("WATCHDOG")).containsExactly("WATCHDOG=1");
            }
            notifier.stopping();
        }
    }

    @Test
    @Tag("process")
    void theWatchdogIsNotFedDuringAStall() throws IOException {
        try (var socket = NotifySocket.open()) {
            var notifier =
                    new SystemdNotifier(
                            Map.of("NOTIFY_SOCKET", socket.name(), "WATCHDOG_USEC", "20000"), PID);
            var looks = new AtomicInteger();

            notifier.watch(() -> {
                int look = looks.incrementAndGet();
                notifier.status("look " + look);
                return look <= 3 ? Optional.of("the apply thread") : Optional.empty();
            });

            var _ = socket.through("STATUS=look 1");
            assertThat(socket.through("WATCHDOG"))
                    .containsExactly("STATUS=look 2", "STATUS=look 3", "WATCHDOG=1");
            notifier.stopping();
        }
    }

    @ParameterizedTest
    @CsvSource({"5000,,5000", "5000,77,5000", "5000,76,0", ",77,0", "0,,0", "-5,,0", "5s,,0"})
    void onlyAValidWatchdogOfThisProcessCounts(String micros, String pid, long expected) {
        Map<String, String> environment = new HashMap<>();
        environment.compute("WATCHDOG_USEC", (_, _) -> micros);
        environment.compute("WATCHDOG_PID", (_, _) -> pid);

        assertThat(SystemdNotifier.watchdogMicros(environment, PID).orElse(0)).isEqualTo(expected);
    }

    @Test
    @Tag("process")
    void anAbstractNameMayFillTheAddress() throws IOException {
        try (var socket = new NotifySocket("@" + UUID.randomUUID() + "x".repeat(71))) {
            UnixDatagrams.send(socket.name(), "READY=1");

            assertThat(socket.through("READY")).containsExactly("READY=1");
            assertThatIOException()
                    .isThrownBy(() -> UnixDatagrams.send(socket.name() + "x", "READY=1"))
                    .withMessage("the name is longer than 107 bytes");
        }
    }

    @Test
    void aMissingSocketIsReportedWithItsCause() {
        assertThatIOException()
                .isThrownBy(() -> UnixDatagrams.send(folder.resolve("none").toString(), "READY=1"))
                .withMessage("No such file or directory");
    }
}
