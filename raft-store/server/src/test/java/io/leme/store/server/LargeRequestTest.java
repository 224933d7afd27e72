package io.leme.store.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.file.DurableFiles;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("server")
class LargeRequestTest {
    private static final int MEBIBYTE = 1 << 20;

    @TempDir Path directory;

    @Test
    void requestsUpToTheFlagAreStoredAndOutlastALowerFlag() throws Exception {
        try (var member = new InProcessMember(directory, "a")) {
            member.start("--max-request-bytes=" + 10 * MEBIBYTE).awaitReady();

            assertThat(member.putAndGet(10 * MEBIBYTE - 100)).isEqualTo(10 * MEBIBYTE - 100);
            assertThat(member.putAndGet(9 * MEBIBYTE)).isEqualTo(9 * MEBIBYTE);
            assertThatThrownBy(() -> member.putAndGet(10 * MEBIBYTE + 100))
                    .hasMessageContaining("request is too large");
            member.stop();
            // As after a crash before the first flush, the values are only in the log.
            DurableFiles.deleteTree(member.directory.resolve("state"));
            member.start().awaitReady();

            assertThat(member.all().getKvs(0).getValue().size()).isEqualTo(9 * MEBIBYTE);
        }
    }
}
