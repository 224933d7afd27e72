package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.file.DurableFiles;
import io.leme.launcher.flag.ParsedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A machine without peers does not start empty with keys that clients have used.
final class LostStoreTest {
    private static final String KEYS = "pki/ca.crt pki/operator.crt ";

    @TempDir private Path data;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "endpoints.properties",
                "pki/front-proxy/client.crt",
                "cluster/restore",
                "workers",
                "endpoints.properties store/member.properties store/lock"
            })
    void usedKeysWithoutDataAreRefused(String files) throws IOException {
        create(KEYS + files);

        assertThatThrownBy(this::check)
                .hasMessageContainingAll(
                        "its store is missing", "leme restore", "another --data-dir");
    }

    /// A prepared CA, an interrupted first start, the keys of `leme gateway`, no CA, and a store.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "pki/ca.crt pki/ca.key endpoints.properties",
                KEYS + "pki/admin.crt pki/front-proxy/ca.crt",
                "pki/ca.crt pki/front-proxy/client.crt kubeconfig",
                "pki/operator.crt endpoints.properties",
                KEYS + "endpoints.properties store/state/current/CURRENT"
            })
    void otherDirectoriesStart(String files) throws IOException {
        create(files);

        check();
    }

    @Test
    void aFirstStartThatFailsCanBeRepeated() throws IOException {
        create("endpoints.properties");
        try (var _ = FirstStart.in(new UpDataDirectory(data), false)) {
            create(KEYS + "store/state/CURRENT pki/front-proxy/client.crt");
        }

        check();
    }

    @Test
    void onlyAMinorityOfLocalMembersMayBeLost() throws IOException {
        create(KEYS + "endpoints.properties members/m2/raft/log members/m3/raft/log");
        Files.writeString(data.resolve("members/peer-ports"), "1\n2\n3");
        for (String name : new String[] {"m2", "m3"}) {
            Path mark = data.resolve("members", name, "member.properties");
            Files.writeString(mark, "member-id=1\ncluster-id=1");
        }
        check();

        DurableFiles.deleteTree(data.resolve("members/m2"));

        assertThatThrownBy(this::check).hasMessageContaining("the data of most members is missing");
    }

    @Test
    @Tag("server")
    void aStartLeavesItsSignInTheKeys() throws Exception {
        new InProcessCluster(data).close();
        for (Path entry : DurableFiles.children(data)) {
            if (!entry.endsWith("pki")) {
                DurableFiles.deleteTree(entry);
            }
        }

        assertThatThrownBy(() -> new InProcessCluster(data))
                .hasMessageContaining("its store is missing");
        assertThat(data.resolve("store")).doesNotExist();
    }

    private void check() throws IOException {
        FirstStart.requireStoreIfServed(ParsedFlags.up("--data-dir=" + data));
    }

    private void create(String files) throws IOException {
        for (String name : files.split(" ", -1)) {
            Files.createDirectories(data.resolve(name).getParent());
            Files.createFile(data.resolve(name));
        }
    }
}
