package io.leme.common.time;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Reads the zone after a time: an offset, a region, or an abbreviation.
final class ZoneNames {
    /// Hours ahead of UTC. `CST` and `IST` are absent, because each has several common meanings.
    private static final Map<String, Integer> WELL_KNOWN =
            Map.ofEntries(
                    Map.entry("HST", -10),
                    Map.entry("HDT", -9),
                    Map.entry("PST", -8),
                    Map.entry("PDT", -7),
                    Map.entry("MST", -7),
                    Map.entry("MDT", -6),
                    Map.entry("CDT", -5),
                    Map.entry("EST", -5),
                    Map.entry("EDT", -4),
                    Map.entry("BST", 1),
                    Map.entry("WEST", 1),
                    Map.entry("CEST", 2),
                    Map.entry("EEST", 3),
                    Map.entry("MSK", 3),
                    Map.entry("JST", 9),
                    Map.entry("KST", 9),
                    Map.entry("AEST", 10),
                    Map.entry("AEDT", 11),
                    Map.entry("NZST", 12),
                    Map.entry("NZDT", 13));

    private ZoneNames() {}

    /// @param time at which the abbreviations of the local zone are looked up
    /// @throws DateTimeException if the name is unknown
    static ZoneId typed(String name, LocalDateTime time, ZoneId local) {
        if (name.matches("(?i)z|utc|gmt")) {
            return ZoneOffset.UTC;
        }
        if (!name.matches("[A-Za-z]+")) {
            return ZoneId.of(name);
        }
        Optional<ZoneOffset> offset =
                PosixZone.offsetOf(name, local)
                        .or(() -> ofRegion(name, time, local))
                        .or(() ->
                                Optional.ofNullable(WELL_KNOWN.get(name.toUpperCase(Locale.ROOT)))
                                        .map(ZoneOffset::ofHours));
        if (offset.isPresent()) {
            return offset.get();
        }
        if (!ZoneId.getAvailableZoneIds().contains(name)) {
            throw new DateTimeException(
                    "the zone "
                            + name
                            + " is unknown or ambiguous; write an offset such as +08:00");
        }
        return ZoneId.of(name);
    }

    /// As [#typed], for the output of `date`, which calls the local time `GMT` under `TZ=GMT-8`.
    static ZoneId printed(String name, LocalDateTime time, ZoneId local) {
        Optional<ZoneOffset> own = PosixZone.offsetOf(name, local);
        if (own.isEmpty()) {
            return typed(name, time, local);
        }
        if (name.equalsIgnoreCase("UTC") && !own.get().equals(ZoneOffset.UTC)) {
            // `date` and `date -u` print the same name.
            throw new DateTimeException(
                    "TZ calls the local zone UTC too; write "
                            + own.get()
                            + " or +00:00 in its place");
        }
        return own.get();
    }

    private static Optional<ZoneOffset> ofRegion(String name, LocalDateTime time, ZoneId region) {
        var abbreviation = DateTimeFormatter.ofPattern("zzz", Locale.US).withZone(region);
        return region.getRules().getValidOffsets(time).stream()
                .filter(offset ->
                        abbreviation.format(time.toInstant(offset)).equalsIgnoreCase(name))
                .findFirst();
    }
}
