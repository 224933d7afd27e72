package io.leme.common.time;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.time.zone.ZoneRulesProvider;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A zone in the notation of POSIX, such as `GMT-8` or `CET-1CEST,M3.5.0,M10.5.0/3`. Its offsets
/// count westwards, so `GMT-8` is eight hours ahead of UTC.
final class PosixZone extends ZoneRulesProvider {
    private static final String NAME = "([A-Za-z]{3,}|<[A-Za-z0-9+-]{3,}>)";
    private static final String HOURS = "([+-]?\\d{1,3}(?::\\d\\d?){0,2})";
    private static final String CHANGE =
            ",(J?\\d{1,3}|M\\d\\d?\\.[1-5]\\.[0-6])(?:/" + HOURS + ")?";
    private static final Pattern NOTATION =
            Pattern.compile(
                    NAME + HOURS + "(?:" + NAME + HOURS + "?(?:" + CHANGE + CHANGE + ")?)?");
    private static final int FIRST_YEAR = 1970;
    private static final int LAST_YEAR = 2200;

    /// By their ids. The JDK takes rules only through a registry of the process, and each id once.
    private static final Map<String, PosixZone> REGISTERED = new HashMap<>();

    private final String id;
    private final ZoneRules rules;
    private final Map<String, ZoneOffset> abbreviations =
            new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private PosixZone(String id, Matcher parts) {
        this.id = id;
        var standard = ZoneOffset.ofTotalSeconds(-seconds(parts.group(2)));
        abbreviations.put(parts.group(1).replaceAll("[<>]", ""), standard);
        if (parts.group(3) == null) {
            this.rules = ZoneRules.of(standard);
            return;
        }
        var summer =
                ZoneOffset.ofTotalSeconds(
                        parts.group(4) == null
                                ? standard.getTotalSeconds() + 3600
                                : -seconds(parts.group(4)));
        abbreviations.put(parts.group(3).replaceAll("[<>]", ""), summer);
        this.rules =
                ZoneRules.of(
                        standard,
                        standard,
                        List.of(),
                        transitions(parts, standard, summer),
                        List.of());
    }

    /// Empty if the text does not begin with such a zone. The C library ignores the rest too.
    static synchronized Optional<ZoneId> parse(String text) {
        Matcher parts = NOTATION.matcher(text);
        if (!parts.lookingAt()) {
            return Optional.empty();
        }
        String id = "TZ/" + parts.group().replaceAll("[<>,]", "_").replace(':', '.');
        try {
            if (!REGISTERED.containsKey(id)) {
                var zone = new PosixZone(id, parts);
                registerProvider(zone);
                REGISTERED.put(id, zone);
            }
            return Optional.of(ZoneId.of(id));
        } catch (DateTimeException outOfRange) {
            return Optional.empty();
        }
    }

    /// Empty unless `zone` is from [#parse] and has this abbreviation.
    static synchronized Optional<ZoneOffset> offsetOf(String abbreviation, ZoneId zone) {
        return Optional.ofNullable(REGISTERED.get(zone.getId()))
                .map(known -> known.abbreviations.get(abbreviation));
    }

    /// Lists every change, because the JDK's yearly rules can't say all that POSIX can. A zone
    /// without days has those of the United States, as in the C library.
    private static List<ZoneOffsetTransition> transitions(
            Matcher parts, ZoneOffset standard, ZoneOffset summer) {
        String start = Objects.requireNonNullElse(parts.group(5), "M3.2.0");
        String end = Objects.requireNonNullElse(parts.group(7), "M11.1.0");
        int startSeconds = seconds(Objects.requireNonNullElse(parts.group(6), "2"));
        int endSeconds = seconds(Objects.requireNonNullElse(parts.group(8), "2"));
        Map<Instant, ZoneOffset> changes = new TreeMap<>();
        for (int year = FIRST_YEAR; year <= LAST_YEAR; year++) {
            changes.put(
                    day(start, year).atStartOfDay().toInstant(standard).plusSeconds(startSeconds),
                    summer);
            changes.put(
                    day(end, year).atStartOfDay().toInstant(summer).plusSeconds(endSeconds),
                    standard);
        }
        List<ZoneOffsetTransition> transitions = new ArrayList<>();
        changes.forEach((time, after) -> {
            ZoneOffset before =
                    transitions.isEmpty() ? standard : transitions.getLast().getOffsetAfter();
            if (!after.equals(before)) {
                transitions.add(
                        ZoneOffsetTransition.of(
                                LocalDateTime.ofInstant(time, before), before, after));
            }
        });
        return transitions;
    }

    /// `Jn` counts from 1 and skips leap days, `n` counts from 0, and `Mm.w.d` names a month, a
    /// week (5 is the last) and a day (0 is Sunday).
    private static LocalDate day(String rule, int year) {
        if (rule.startsWith("J")) {
            return LocalDate.ofYearDay(FIRST_YEAR, Integer.parseInt(rule.substring(1)))
                    .withYear(year);
        }
        if (!rule.startsWith("M")) {
            return LocalDate.ofYearDay(year, 1).plusDays(Integer.parseInt(rule));
        }
        String[] numbers = rule.substring(1).split("\\.");
        int week = Integer.parseInt(numbers[1]);
        DayOfWeek weekday = DayOfWeek.SUNDAY.plus(Integer.parseInt(numbers[2]));
        return LocalDate.of(year, Integer.parseInt(numbers[0]), 1)
                .with(TemporalAdjusters.dayOfWeekInMonth(week == 5 ? -1 : week, weekday));
    }

    private static int seconds(String time) {
        int seconds = 0;
        int unit = 3600;
        for (String number : time.replace("-", "").split(":")) {
            seconds += unit * Integer.parseInt(number);
            unit /= 60;
        }
        return time.startsWith("-") ? -seconds : seconds;
    }

    @Override
    protected Set<String> provideZoneIds() {
        return Set.of(id);
    }

    @Override
    protected ZoneRules provideRules(String zoneId, boolean forCaching) {
        return rules;
    }

    @Override
    protected NavigableMap<String, ZoneRules> provideVersions(String zoneId) {
        return new TreeMap<>(Map.of("POSIX", rules));
    }
}
