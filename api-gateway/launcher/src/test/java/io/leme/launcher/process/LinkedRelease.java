package io.leme.launcher.process;

import io.leme.fixtures.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The layout that `leme dist` makes, with the files of this test run.
public final class LinkedRelease {

    private LinkedRelease() {}

    public static Path make(Path release) throws IOException {
        copyFolder(SourceTree.path("config/launcher"), release.resolve("lib/launcher"));
        Files.createDirectory(release.resolve("bin"));
        Files.copy(SourceTree.path("leme"), release.resolve("bin/leme"));
        Files.createSymbolicLink(release.resolve("bin/kubectl-leme"), Path.of("leme"));
        Files.writeString(release.resolve("lib/version"), "1.2.3\n");
        Files.createSymbolicLink(
                release.resolve("runtime"), Path.of(System.getProperty("java.home")));
        Path lib = release.resolve("lib").toRealPath();
        List<String> names =
                Stream.of(System.getProperty("java.class.path").split(":", -1))
                        .map(entry ->
                                lib.relativize(Path.of(entry).toAbsolutePath().normalize())
                                        .toString())
                        .toList();
        Files.write(release.resolve("lib/classpath"), names);
        return release;
    }

    static void copyFolder(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (var files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }
}
