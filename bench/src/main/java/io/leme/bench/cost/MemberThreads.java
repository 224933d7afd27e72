package io.leme.bench.cost;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The counters that Linux keeps for the threads of the members. It knows the threads that existed
/// when it was created. One that has ended keeps the counts that were read last.
final class MemberThreads {
    private static final Pattern FIRST_NUMBER = Pattern.compile("(\\d+)");
    private static final Pattern SLEEPS = Pattern.compile("\nvoluntary_ctxt_switches:\\s+(\\d+)");
    private static final Pattern PREEMPTIONS =
            Pattern.compile("nonvoluntary_ctxt_switches:\\s+(\\d+)");

    private final List<Counter> sleeps = new ArrayList<>();
    private final List<Counter> preemptions = new ArrayList<>();
    private final Map<Cause, List<Counter>> runNanos = new EnumMap<>(Cause.class);

    MemberThreads(List<Long> processIds) throws IOException {
        for (long id : processIds) {
            try (Stream<Path> threads = Files.list(Path.of("/proc/" + id + "/task"))) {
                threads.forEach(this::add);
            }
        }
    }

    private void add(Path thread) {
        sleeps.add(new Counter(thread.resolve("status"), SLEEPS));
        preemptions.add(new Counter(thread.resolve("status"), PREEMPTIONS));
        read(thread.resolve("comm"))
                .map(name ->
                        runNanos.computeIfAbsent(
                                Cause.ofThread(name.strip()), _ -> new ArrayList<>()))
                .ifPresent(
                        kind -> kind.add(new Counter(thread.resolve("schedstat"), FIRST_NUMBER)));
    }

    long wakeUps() {
        return sum(sleeps);
    }

    long preemptions() {
        return sum(preemptions);
    }

    long runNanos(Cause threads) {
        return sum(runNanos.getOrDefault(threads, List.of()));
    }

    private static long sum(List<Counter> counters) {
        return counters.stream().mapToLong(Counter::get).sum();
    }

    private static Optional<String> read(Path file) {
        try {
            return Optional.of(Files.readString(file));
        } catch (IOException threadHasEnded) {
            return Optional.empty();
        }
    }

    private static final class Counter {
        private final Path file;
        private final Pattern number;
        private long last;

        Counter(Path file, Pattern number) {
            this.file = file;
            this.number = number;
        }

        long get() {
            last =
                    read(file)
                            .map(number::matcher)
                            .filter(Matcher::find)
                            .map(found -> Long.valueOf(found.group(1)))
                            .orElse(last);
            return last;
        }
    }
}
