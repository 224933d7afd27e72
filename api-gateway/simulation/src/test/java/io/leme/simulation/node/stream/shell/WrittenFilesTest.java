package io.leme.simulation.node.stream.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class WrittenFilesTest {
    private final WrittenFiles files = new WrittenFiles(1 << 20);

    @Test
    void savedFilesComeBackAnyNumberOfTimes() {
        var file = new FileEntry.Regular(new byte[200_000]);
        files.put("a", "/saved", file);
        WrittenFiles.Saved saved = files.save();

        for (int i = 0; i < 10; i++) {
            files.put("a", "/saved", null);
            files.put("b", "/added", file);
            saved.restore().run();

            assertThat(files.of("a")).isEqualTo(Map.of("/saved", file));
            assertThat(files.of("b")).isEmpty();
        }
    }
}
