package io.leme.launcher.flag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.config.AuditSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditOptionsTest {
    @TempDir Path folder;

    @Test
    void theDefaultsAreThoseOfKubeApiserver() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));

        AuditSettings audit =
                parse("--audit-log-path=- --audit-webhook-config-file=" + file).audit();

        assertThat(audit.log())
                .contains(
                        new AuditSettings.Log(
                                Optional.empty(),
                                false,
                                new AuditSettings.Rotation(
                                        100 << 20, 100, Duration.ofDays(366), false),
                                new AuditSettings.Mode.Blocking(false),
                                AuditSettings.Truncation.NONE));
        assertThat(audit.webhook())
                .contains(
                        new AuditSettings.Webhook(
                                file,
                                Duration.ofSeconds(10),
                                new AuditSettings.Mode.Batch(
                                        10_000,
                                        400,
                                        Duration.ofSeconds(30),
                                        Optional.of(new AuditSettings.Throttle(10, 15))),
                                AuditSettings.Truncation.NONE));
    }

    @Test
    void everyOptionOfTheLogHasItsEffect() {
        String flags =
                Stream.of(
                                "path=/a.log format=legacy maxsize=2 maxbackup=3 maxage=4 compress",
                                "mode=batch batch-buffer-size=5 batch-max-size=6 batch-max-wait=7s",
                                "batch-throttle-enable batch-throttle-qps=0.5"
                                        + " batch-throttle-burst=8",
                                "truncate-enabled truncate-max-event-size=9"
                                        + " truncate-max-batch-size=10")
                        .collect(Collectors.joining(" "))
                        .replaceAll("(^| )", "$1--audit-log-");

        assertThat(parse(flags).audit().log())
                .contains(
                        new AuditSettings.Log(
                                Optional.of(Path.of("/a.log")),
                                true,
                                new AuditSettings.Rotation(2 << 20, 3, Duration.ofDays(4), true),
                                new AuditSettings.Mode.Batch(
                                        5,
                                        6,
                                        Duration.ofSeconds(7),
                                        Optional.of(new AuditSettings.Throttle(0.5, 8))),
                                new AuditSettings.Truncation(9, 10)));
    }

    @Test
    void aClusterOnDiskHasASmallLogUnlessItIsGivenABackend() {
        AuditSettings.Log log = ParsedFlags.up().gateway().audit().log().orElseThrow();

        assertThat(log.file().orElseThrow()).endsWithRaw(Path.of("leme-data/audit.log"));
        assertThat(log.rotation())
                .isEqualTo(new AuditSettings.Rotation(20 << 20, 5, Duration.ofDays(366), false));
        assertThat(ParsedFlags.up("--audit-log-path=-").gateway().audit().log())
                .hasValueSatisfying(given -> assertThat(given.file()).isEmpty());
        assertThat(ParsedFlags.up("--in-memory").gateway().audit().log()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --audit-log-mode=fast | : fast is not one of batch, blocking, blocking-strict
                    --audit-log-format=xml | : xml is not one of json, legacy
                    --audit-log-version=v1beta1 | : v1beta1 is not one of audit.k8s.io/v1
                    --audit-log-maxage=-1 | ' can not be negative'
                    --audit-log-batch-max-size=0 --audit-log-mode=batch | ' must be from 1 to'
                    --audit-log-truncate-max-batch-size=100 | : 100 is not a number from 102400 on
                    --audit-policy-file=/absent | : /absent is not a file that can be read
                    """)
    void aWrongValueIsRefusedWithItsFlag(String flags, String message) {
        assertThatThrownBy(() -> parse("--audit-log-path=- " + flags))
                .hasMessageContaining(flags.substring(0, flags.indexOf('=')) + message);
    }

    private static GatewaySettings parse(String flags) {
        return ParsedFlags.gatewayWithStore(flags.split(" "));
    }
}
