package io.leme.launcher.process.badday;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The rounds of a story. As text, each step is followed by the lines of the objects that have gone
/// (`-`) and come (`+`).
record Diary(int seed, List<Entry> entries) {
    /// @param alive the sorted lines of the objects at the end of the round
    record Entry(String step, List<String> alive) {}

    static List<Diary> parse(String text) {
        return Stream.of(text.split("\n\n", -1)).map(Diary::parseOne).toList();
    }

    private static Diary parseOne(String text) {
        List<String> parts = List.of(text.split("\n\\d+\\. ", -1));
        List<String> alive = new ArrayList<>();
        List<Entry> entries = new ArrayList<>();
        for (String part : parts.subList(1, parts.size())) {
            List<String> lines = part.lines().toList();
            for (String line : lines.subList(1, lines.size())) {
                if (line.startsWith("+")) {
                    alive.add(line.substring(2));
                } else {
                    alive.remove(line.substring(2));
                }
            }
            entries.add(new Entry(lines.getFirst(), alive.stream().sorted().toList()));
        }
        return new Diary(Integer.parseInt(parts.getFirst().replace("story ", "")), entries);
    }

    static String text(Collection<Diary> diaries) {
        return diaries.stream().map(Diary::text).collect(Collectors.joining("\n"));
    }

    private String text() {
        var text = new StringBuilder("story " + seed + "\n");
        List<String> before = List.of();
        for (int round = 0; round < entries.size(); round++) {
            Entry entry = entries.get(round);
            text.append(round + ". " + entry.step() + "\n");
            text.append(surplus("- ", before, entry.alive()));
            text.append(surplus("+ ", entry.alive(), before));
            before = entry.alive();
        }
        return text.toString();
    }

    /// Describes the first round in which this diary of Leme differs from that of Kubernetes.
    Optional<String> differenceFrom(Diary kubernetes) {
        for (int round = 0; round < entries.size(); round++) {
            Entry ours = entries.get(round);
            Entry theirs = kubernetes.entries.get(round);
            String place = "story " + seed + ", round " + round + ": " + ours.step() + "\n";
            if (!ours.step().equals(theirs.step())) {
                return Optional.of(place + "  the recorded step is: " + theirs.step() + "\n");
            }
            if (!ours.equals(theirs)) {
                return Optional.of(
                        place
                                + surplus("  Kubernetes: ", theirs.alive(), ours.alive())
                                + surplus("  Leme:       ", ours.alive(), theirs.alive()));
            }
        }
        return Optional.empty();
    }

    private static String surplus(String prefix, List<String> lines, List<String> others) {
        List<String> left = new ArrayList<>(lines);
        others.forEach(left::remove);
        return left.stream().map(line -> prefix + line + "\n").collect(Collectors.joining());
    }
}
