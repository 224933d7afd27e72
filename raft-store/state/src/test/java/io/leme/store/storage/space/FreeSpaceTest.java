package io.leme.store.storage.space;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FreeSpaceTest {
    @TempDir Path directory;

    @ParameterizedTest
    @CsvSource({
        "root, '         0          0 4294967295;', true",
        "etcd, '         0          0 4294967295;', false",
        "root, '0 1000 1;', false",
        "root, '0 1000 1;1 100000 65536;', false",
        "root, '0 0 1;', false",
        "root, '', false"
    })
    void onlyTheRootOfTheHostHasTheReservedBlocks(String user, String lines, boolean has)
            throws IOException {
        Path map = Files.writeString(directory.resolve("uid_map"), lines.replace(';', '\n'));

        assertThat(FreeSpace.isRootOfHost(user, map)).isEqualTo(has);
    }

    @Test
    void withoutUserNamespacesRootIsThatOfTheHost() {
        assertThat(FreeSpace.isRootOfHost("root", directory.resolve("absent"))).isTrue();
    }
}
