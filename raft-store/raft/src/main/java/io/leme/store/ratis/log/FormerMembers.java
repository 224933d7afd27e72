package io.leme.store.ratis.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.common.file.DurableFiles;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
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
        try {
            return Files.readAllLines(file).stream()
                    .map(id -> Long.parseUnsignedLong(id, 16))
                    .collect(Collectors.toUnmodifiableSet());
        } catch (NumberFormatException | CharacterCodingException damaged) {
            throw new IOException(
                    file
                            + " is damaged. Delete it once the members that"
                            + " --force-new-cluster left"
                            + " behind are stopped for good",
                    damaged);
        }
    }

    static void write(Path directory, Set<Long> members) throws IOException {
        String lines =
                members.stream()
                        .map(id -> Long.toHexString(id) + "\n")
                        .sorted()
                        .collect(Collectors.joining());
        DurableFiles.write(directory.resolve(FILE), lines.getBytes(UTF_8));
    }
}
