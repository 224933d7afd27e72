package io.leme.common.time;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.SimpleTimeZone;
import java.util.TimeZone;

/// The zone that the variable `TZ` names, as the C library reads it, so that times agree with those
/// of `date`. The JVM reads `GMT-8` with the opposite sign, and knows neither rules nor files.
public final class LocalZone {
    private static final int MAX_FILE_BYTES = 64 << 10;

    private LocalZone() {}

    /// Makes it the default zone, unless `-Duser.timezone` names one. A process calls this first,
    /// because the log keeps the zone that it finds.
    public static void install() {
        String variable = System.getenv("TZ");
        if (variable == null || !System.getProperty("user.timezone", "").isEmpty()) {
            return;
        }
        ZoneId zone = of(variable, System.getenv().getOrDefault("TZDIR", "/usr/share/zoneinfo"));
        TimeZone known = TimeZone.getTimeZone(zone);
        // For rules of POSIX, java.time needs only the id.
        int offsetMillis =
                zone.getRules().getStandardOffset(Instant.EPOCH).getTotalSeconds() * 1000;
        TimeZone.setDefault(
                known.getID().equals(zone.getId())
                        ? known
                        : new SimpleTimeZone(offsetMillis, zone.getId()));
    }

    /// Tries a name, a file and the notation of POSIX. Anything else is UTC, with its first letters
    /// as the abbreviation.
    ///
    /// @param folder has the files of zones
    static ZoneId of(String variable, String folder) {
        String text = variable.startsWith(":") ? variable.substring(1) : variable;
        return named(text)
                .or(() -> inFile(folder, text))
                .or(() -> PosixZone.parse(text))
                .or(() -> PosixZone.parse(text.replaceFirst("^([A-Za-z]+).*", "$1+0")))
                .orElse(ZoneId.of("UTC"));
    }

    private static Optional<ZoneId> named(String path) {
        return Optional.of(path.replaceFirst("^(.*/zoneinfo/)?(posix/)?", ""))
                .filter(ZoneId.getAvailableZoneIds()::contains)
                .map(ZoneId::of);
    }

    /// A file that is no link to a named zone gives its present rules, which are its last line.
    private static Optional<ZoneId> inFile(String folder, String name) {
        try {
            Path file = Path.of(folder).resolve(name).toRealPath();
            if (!Files.isRegularFile(file) || Files.size(file) > MAX_FILE_BYTES) {
                return Optional.empty();
            }
            String content = Files.readString(file, ISO_8859_1);
            return content.startsWith("TZif")
                    ? named(file.toString())
                            .or(() -> PosixZone.parse(content.lines().toList().getLast()))
                    : Optional.empty();
        } catch (IOException | InvalidPathException noFile) {
            return Optional.empty();
        }
    }
}
