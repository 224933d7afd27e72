package io.leme.store.ratis.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;
import java.util.stream.Collectors;

/// The members that a [LogReset] has left behind, in a text file in the directory of the log: one
/// id in hex on each line.
public final class FormerMembers {
    private static final String FILE = "former-members";

    private FormerMembers() {}

    /// Empty for a log that was never reset.
    public static Set<Long> read(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            return Set.of();
        }
        return Files.readAllLines(file).stream()
                .map(id -> Long.parseUnsignedLong(id, 16))
                .collect(Collectors.toUnmodifiableSet());
    }

    static void write(Path directory, Set<Long> members) throws IOException {
        Path draft = directory.resolve(FILE + ".new");
        Files.write(draft, members.stream().map(Long::toHexString).sorted().toList());
        Directories.sync(draft);
        Files.move(draft, directory.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
        Directories.sync(directory);
    }
}
