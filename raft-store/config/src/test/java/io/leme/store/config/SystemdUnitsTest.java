package io.leme.store.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SystemdUnitsTest {
    @ParameterizedTest
    @ValueSource(strings = {"leme.service", "leme-store.service"})
    void aMemberIsEndedWhenItHangsButNotDuringALongRepair(String unit) throws IOException {
        assertThat(Files.readAllLines(SourceTree.path("config/release/share/systemd/" + unit)))
                .filteredOn(line -> line.matches("(Type|Restart|Timeout(Start)?Sec|Watchdog.*)=.*"))
                .containsExactlyInAnyOrder(
                        "Type=notify",
                        "Restart=on-failure",
                        "TimeoutStartSec=infinity",
                        "WatchdogSec=2min",
                        "WatchdogSignal=SIGKILL");
    }
}
