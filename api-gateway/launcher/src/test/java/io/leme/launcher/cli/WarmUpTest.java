package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.server.GatewayServer;
import io.leme.store.MemoryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("server")
final class WarmUpTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void allRequestsSucceedUntilTheGateClosesAndNothingIsLeft(boolean workers) throws Exception {
        Set<Path> before = directories();
        var steps = new AtomicInteger();

        int rounds =
                WarmUp.run(
                        GatewayServer.schemas(), workers, () -> steps.incrementAndGet() <= 3, 18);

        assertThat(rounds).isEqualTo(2);
        assertThat(directories()).isSubsetOf(before);
    }

    @Test
    void waitsForOtherProcessesAndForTheGatewaysOwnClients() {
        assertThat(WarmUp.isIdle(0.05, 0.02)).isTrue();
        assertThat(WarmUp.isIdle(0.5, 0.02)).isFalse();
        assertThat(WarmUp.isIdle(0.05, 0.15)).isFalse();
        assertThat(WarmUp.isIdle(-1, 0.02)).isFalse();
    }

    private static Set<Path> directories() throws IOException {
        try (var own = MemoryDirectory.create();
                Stream<Path> all = Files.list(own.data().getParent().getParent())) {
            return all.filter(path ->
                            path.toString()
                                    .contains("-in-memory-" + ProcessHandle.current().pid() + "-"))
                    .filter(path -> !own.data().startsWith(path))
                    .collect(Collectors.toSet());
        }
    }
}
