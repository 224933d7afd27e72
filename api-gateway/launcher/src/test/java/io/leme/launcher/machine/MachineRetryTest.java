package io.leme.launcher.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.LemeClient;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.cli.TestStore;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.process.KeyFolders;
import io.leme.machinery.pki.ClusterKeys;
import io.leme.testbed.cluster.ServerPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What fails in every round is tried less and less often.
@Tag("server")
class MachineRetryTest {
    @TempDir Path folder;
    private final RefusingChecks checks = new RefusingChecks();

    private static final class RefusingChecks implements MachineContext.Checks {
        int calls;
        boolean refuses = true;

        @Override
        public void check(UpSettings settings) {
            calls++;
            if (refuses) {
                throw new StartupException("refused");
            }
        }

        @Override
        public void checkArchive(SavedFlags current, SavedFlags next, UpDataDirectory data) {}

        @Override
        public void tryOut(SavedFlags shared, UpDataDirectory data) {}
    }

    @SuppressWarnings("NullAway") // These tests need no keys of the machine.
    private MachineContext context(LemeClient store, String... flags) throws Exception {
        List<String> words = new ArrayList<>(List.of(flags));
        words.add("--data-dir=" + folder.resolve("data"));
        return new MachineContext(
                StartFlags.of(UpSettings.commandLine(words), Clock.systemUTC()),
                false,
                0,
                null,
                checks,
                new ClusterStore(store),
                Optional::empty,
                Clock.systemUTC(),
                new SecureRandom());
    }

    @Test
    void refusedSettingsAreCheckedLessOftenAndNewOnesAtOnce() throws Exception {
        var keys =
                new ClusterKeys(
                        0,
                        Map.of(
                                "ca.key",
                                Files.readString(
                                        KeyFolders.open(folder.resolve("pki"))
                                                .authorityFiles()
                                                .key())));
        var content = new SharedSettings.Content(Map.of("--event-ttl", List.of("2h")), Map.of());
        try (var store = new TestStore(folder.resolve("store"))) {
            var settings = new SharedSettings(context(store.client()));
            assertThat(settings.publish(content, keys)).isTrue();
            for (int round = 0; round < 60; round++) {
                settings.follow(keys);
            }
            assertThat(checks.calls).isBetween(2, 8);

            checks.calls = 0;
            assertThat(settings.publish(content, keys)).isTrue();
            settings.follow(keys);
            assertThat(checks.calls).isOne();

            checks.refuses = false;
            for (int round = 0; round < 60; round++) {
                settings.follow(keys);
            }
            assertThat(settings.facts().refusal()).isEmpty();
        }
    }

    @Test
    void anInvalidFileIsCheckedLessOftenAndItsCorrectionAtOnce() throws Exception {
        Path tokens = Files.writeString(folder.resolve("tokens.csv"), "first");
        try (var store = absentStore()) {
            var settings = new SharedSettings(context(store, "--token-auth-file=" + tokens));
            Map<String, String> first = settings.loaded();
            Files.writeString(tokens, "invalid");
            for (int round = 0; round < 60; round++) {
                assertThat(settings.loaded()).isEqualTo(first);
            }
            assertThat(checks.calls).isBetween(2, 8);

            checks.refuses = false;
            Files.writeString(tokens, "corrected");
            assertThat(settings.loaded()).isNotEqualTo(first);
        }
    }

    @Test
    void catchingUpPausesLongerAfterEachFailure() throws Exception {
        List<Long> failures = new ArrayList<>();
        Consumer<String> progress =
                _ -> {
                    failures.add(System.nanoTime());
                    if (failures.size() == 3) {
                        throw new IllegalStateException("enough");
                    }
                };
        try (var store = absentStore()) {
            assertThatThrownBy(new ClusterCatchUp(context(store), false, progress)::run)
                    .hasMessage("enough");
        }

        assertThat(Duration.ofNanos(failures.get(2) - failures.get(1)))
                .isGreaterThan(Duration.ofSeconds(2));
    }

    private static LemeClient absentStore() {
        return LemeClient.builder()
                .endpoints("http://127.0.0.1:" + ServerPorts.next())
                .requestTimeout(Duration.ofMillis(50))
                .build();
    }
}
