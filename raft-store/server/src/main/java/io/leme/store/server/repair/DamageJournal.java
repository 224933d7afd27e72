package io.leme.store.server.repair;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.common.file.DurableFiles;
import io.leme.store.base.DamagedDataException;
import io.leme.store.base.DamagedDataException.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a data directory remembers of damage. The files `state.damage` and `log.damage` each have a
/// finding that awaits its repair, and `repairs` has a line for each of the last repairs.
public final class DamageJournal {
    private static final Logger LOG = LoggerFactory.getLogger(DamageJournal.class);
    private static final int MAX_LINES = 1000;

    private final Path root;
    private final InstantSource clock;

    public DamageJournal(Path dataDirectory, InstantSource clock) {
        this.root = dataDirectory;
        this.clock = clock;
    }

    /// Notes the damage among the causes of a failure. If that fails, it has to be found again.
    ///
    /// @return whether damage was noted
    public synchronized boolean note(Throwable failure) {
        DamagedDataException damage = DamagedDataException.in(failure).orElse(null);
        if (damage == null) {
            return false;
        }
        LOG.error("this member's {} is damaged: {}", nameOf(damage.part()), damage.getMessage());
        try {
            write(findingFile(damage.part()), List.of(String.valueOf(damage.getMessage())));
            return true;
        } catch (IOException unwritten) {
            LOG.error("cannot note the damage: {}", unwritten.toString());
            return false;
        }
    }

    public boolean hasFindings() {
        return Stream.of(Part.values()).map(this::findingFile).anyMatch(Files::exists);
    }

    Optional<String> finding(Part part) throws IOException {
        Path file = findingFile(part);
        return Files.exists(file) ? Optional.of(String.join(" ", read(file))) : Optional.empty();
    }

    void dismiss(Part part) throws IOException {
        Files.deleteIfExists(findingFile(part));
        DurableFiles.sync(root);
    }

    void repaired(Part part, String finding) throws IOException {
        List<String> lines = new ArrayList<>(read(repairsFile()));
        lines.add(clock.instant() + " " + nameOf(part) + ": " + finding);
        write(repairsFile(), lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size()));
        dismiss(part);
    }

    /// The number of repairs of this directory.
    public int repairs() throws IOException {
        return read(repairsFile()).size();
    }

    /// Counts in both directions, so that a clock that was far ahead blocks no repair for long.
    long repairsWithin(Duration period) throws IOException {
        Instant now = clock.instant();
        return read(repairsFile()).stream()
                .filter(line -> Duration.between(timeOf(line), now).abs().compareTo(period) < 0)
                .count();
    }

    static String nameOf(Part part) {
        return part.name().toLowerCase(Locale.ROOT);
    }

    private static Instant timeOf(String line) {
        try {
            return Instant.parse(line.split(" ", 2)[0]);
        } catch (DateTimeParseException damaged) {
            return Instant.EPOCH;
        }
    }

    /// Accepts malformed text, because these files can be damaged too.
    private static List<String> read(Path file) throws IOException {
        return Files.exists(file)
                ? new String(Files.readAllBytes(file), UTF_8).lines().toList()
                : List.of();
    }

    private static void write(Path file, List<String> lines) throws IOException {
        DurableFiles.write(file, (String.join("\n", lines) + "\n").getBytes(UTF_8));
    }

    private Path findingFile(Part part) {
        return root.resolve(nameOf(part) + ".damage");
    }

    private Path repairsFile() {
        return root.resolve("repairs");
    }
}
