package io.leme.launcher.terminal;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.history.Locator;
import io.leme.client.history.Moment;
import io.leme.client.kv.ByteSequence;
import io.leme.launcher.cli.TestStore;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("server")
final class FollowerCommandsTest {
    private static final String BEHIND = "behind its source";
    private static final ByteSequence KEY = ByteSequence.utf8("/k");

    @TempDir private Path folder;

    @Test
    void commandsShowNoTimeThatAFollowerHasMissedAndWarnWhileItIsBehind() throws Exception {
        var terminal = new TestTerminal(folder);
        Path data = folder.resolve("follower");
        String follow;
        try (var source = new TestStore(folder.resolve("source"))) {
            follow = "--follow=" + source.endpoint();
            try (var follower = new TestStore(data, follow)) {
                String get = "get /k --endpoints " + follower.endpoint();
                assertEventually(
                        () -> assertThat(terminal.run(get).err()).contains("did not exist"));
                source.client().kv().put(KEY, ByteSequence.utf8("old"));
                assertEventually(() -> assertThat(terminal.output(get)).contains("old"));
                assertEventually(() -> assertThat(terminal.run(get).err()).isEmpty());
            }
            source.client().kv().put(KEY, ByteSequence.utf8("missed"));
            try (var follower = new TestStore(data, follow)) {
                String key = " /k --endpoints " + follower.endpoint();
                assertEventually(
                        () -> assertThat(terminal.output("log" + key)).contains("--:--:--  3.0"));
                Moment late = follower.client().history().locate(Locator.newest()).newest();
                Instant gap =
                        follower.client()
                                .history()
                                .locateByArrival(Locator.newest())
                                .newest()
                                .time()
                                .minusMillis(1);

                assertThat(late.time()).isNull();
                assertThat(terminal.failure("get --at " + gap + key))
                        .contains("is unknown", "revision 2");
                assertThat(terminal.failure("diff --since " + gap + key)).contains("is unknown");
                assertThat(terminal.output("log --since " + gap + key))
                        .contains("missed")
                        .doesNotContain("Added");
            }
        }
        try (var follower = new TestStore(data, follow)) {
            String endpoints = " --endpoints " + follower.endpoint();
            assertThat(List.of("get /k", "log /k", "diff /k --since 2"))
                    .map(command -> terminal.run(command + endpoints))
                    .allMatch(printed ->
                            printed.out().contains("missed") && printed.err().contains(BEHIND));
            assertThat(terminal.output("top --once --interval 100ms" + endpoints)).contains(BEHIND);
        }
    }
}
