package io.leme.store.offline;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.StateRestore;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.command.AuthChange;
import io.leme.store.command.Command;
import io.leme.store.command.MemberAlarm;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.config.StoreSettings;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DataDirectoryBuilderTest {
    @TempDir Path directory;

    @Test
    void onlyEqualStatesHaveTheSameOrigin() throws IOException {
        Command alice = put("owner", "alice");
        long origin = origin(0, alice);

        assertThat(origin(0, alice)).isEqualTo(origin);
        assertThat(
                        List.of(
                                0L,
                                origin,
                                origin(1000, alice),
                                origin(0, put("owner", "bob")),
                                origin(
                                        0,
                                        alice,
                                        new SwitchAlarm(
                                                new MemberAlarm(1, MemberAlarm.Kind.NO_SPACE),
                                                true)),
                                origin(0, alice, new AuthChange.AddRole("reader"))))
                .doesNotHaveDuplicates();
    }

    private long origin(long revisionBump, Command... commands) throws IOException {
        Path member = Files.createTempDirectory(directory, "member");
        var start =
                (StoreSettings.Request.Start)
                        StoreSettings.parse(List.of("--data-dir=" + member), Map.of());
        DataDirectoryBuilder.Source source =
                current -> {
                    try (var state = new StateUnderTest(current.getParent(), RocksBackend::open)) {
                        state.apply(commands);
                    }
                };
        new DataDirectoryBuilder(start.settings(), RocksBackend::open, _ -> {})
                .build(source, new StateRestore(revisionBump, false));
        try (var restored = new StateUnderTest(member.resolve("state"), RocksBackend::open)) {
            return restored.applier().lineage().origin();
        }
    }
}
