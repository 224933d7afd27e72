package io.leme.store.ratis.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.common.file.DurableFiles;
import io.leme.store.consensus.LogPosition;
import io.leme.store.ratis.config.RatisSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// The owner of a log directory, in a text file inside it, so that a member never opens the log of
/// another one.
public final class LogDirectoryOwner {
    private static final String FILE = "identity";

    private LogDirectoryOwner() {}

    /// Claims an empty directory, or checks that this member has claimed it before.
    ///
    /// @param applied position of the state: only an empty state may go with an empty directory
    public static void claim(RatisSettings settings, LogPosition applied) throws IOException {
        Path directory = settings.directory();
        String expected =
                "member %s of cluster %s"
                        .formatted(
                                Long.toHexString(settings.self()),
                                Long.toHexString(settings.cluster()));
        Path file = directory.resolve(FILE);
        String found;
        try {
            found = new String(Files.readAllBytes(file), UTF_8).strip();
        } catch (NoSuchFileException e) {
            if (applied.index() >= 0) {
                throw new UnusableLogException(
                        "the state ends with log entry %d, but there is no log in %s"
                                .formatted(applied.index(), directory));
            }
            Files.createDirectories(directory);
            DurableFiles.write(file, (expected + System.lineSeparator()).getBytes(UTF_8));

            DurableFiles.force(directory.resolve(".."));
            return;
        }
        if (!found.equals(expected)) {
            throw new UnusableLogException(
                    "%s belongs to %s, but this is %s".formatted(directory, found, expected));
        }
    }
}
