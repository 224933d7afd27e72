package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.common.syntax.GoDuration;
import io.leme.gateway.config.HistoryRetention;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The option `--history-retention`.
final class HistoryOptions {
    private static final String NAME = "--history-retention";

    private static final String ON_DISK = "24h,1GiB";
    private static final String IN_MEMORY = "1h,64MiB";

    /// Without a time, because all of a backup may be older.
    private static final String OF_BACKUP = "1GiB";

    private static final Pattern DAYS = Pattern.compile("([0-9]{1,4})d");
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,6})([KMGT])(iB?|B)");
    private static final String UNITS = "KMGT";

    private HistoryOptions() {}

    static HistoryRetention ofGateway(CommandLine line) {
        return parse(line.text(NAME), line.problems());
    }

    static HistoryRetention ofUp(CommandLine line, boolean inMemory, boolean backup) {
        String ofCluster = inMemory ? IN_MEMORY : ON_DISK;
        String standard = backup ? OF_BACKUP : ofCluster;
        return parse(line.isGiven(NAME) ? line.text(NAME) : standard, line.problems());
    }

    /// A store that follows another one compacts by itself, and only by time.
    static HistoryRetention ofFollower(CommandLine line, boolean inMemory) {
        HistoryRetention retention = ofUp(line, inMemory, false);
        if (line.isGiven(NAME) && retention.bytes().isPresent()) {
            line.problem(NAME, "has a size, but with --follow only a time can limit the history");
        }
        return new HistoryRetention(retention.time(), OptionalLong.empty());
    }

    static HistoryRetention parse(String text, List<String> problems) {
        if (GoDuration.parse(text).filter(Duration::isZero).isPresent()) {
            return HistoryRetention.OFF;
        }
        List<String> parts = List.of(text.split(",", -1));
        List<Duration> times = parts.stream().flatMap(each -> time(each).stream()).toList();
        List<Long> sizes = parts.stream().flatMap(each -> bytes(each).stream()).toList();
        if (times.size() > 1 || sizes.size() > 1 || times.size() + sizes.size() < parts.size()) {
            problems.add(
                    ("%s: %s is not a time such as 24h, a size such as 1GiB, both with a"
                                    + " comma between them, or 0")
                            .formatted(NAME, text));
            return HistoryRetention.OFF;
        }
        return new HistoryRetention(
                times.stream().findFirst(), sizes.stream().mapToLong(Long::longValue).findFirst());
    }

    private static Optional<Duration> time(String text) {
        Matcher days = DAYS.matcher(text);
        return (days.matches()
                        ? Optional.of(Duration.ofDays(Long.parseLong(days.group(1))))
                        : GoDuration.parse(text))
                .filter(Duration::isPositive);
    }

    private static Optional<Long> bytes(String text) {
        Matcher size = SIZE.matcher(text);
        if (!size.matches()) {
            return Optional.empty();
        }
        long step = size.group(3).equals("B") ? 1000 : 1024;
        long unit = Math.powExact(step, UNITS.indexOf(size.group(2)) + 1);
        return Optional.of(Long.parseLong(size.group(1)) * unit).filter(bytes -> bytes > 0);
    }
}
