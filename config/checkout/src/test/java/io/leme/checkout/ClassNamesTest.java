package io.leme.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.file.DurableFiles;
import io.leme.fixtures.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A simple name leads to one file. Generated code is not in `src`.
class ClassNamesTest {
    @Test
    void noTwoClassesOfMainCodeShareASimpleName() throws IOException {
        Map<Path, List<Path>> byName =
                sources().stream().collect(Collectors.groupingBy(Path::getFileName));

        assertThat(byName).containsKeys(Path.of("LemeClient.java"), Path.of("Applier.java"));
        assertThat(byName.values().stream().filter(files -> files.size() > 1)).isEmpty();
    }

    private static List<Path> sources() throws IOException {
        List<Path> found = new ArrayList<>();
        // Modules are at most two folders deep.
        try (Stream<Path> folders = Files.walk(SourceTree.ROOT, 2)) {
            for (Path main : folders.map(each -> each.resolve("src/main/java")).toList()) {
                if (Files.isDirectory(main)) {
                    found.addAll(DurableFiles.tree(main));
                }
            }
        }
        found.removeIf(file -> !file.getFileName().toString().matches("[A-Z]\\w*\\.java"));
        return found;
    }
}
