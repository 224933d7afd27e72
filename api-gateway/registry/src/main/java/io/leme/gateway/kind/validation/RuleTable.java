package io.leme.gateway.kind.validation;

import io.leme.machinery.meta.BundledText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// A table of validation rules, in the language that the head of `rules.txt` describes. A block is
/// parsed at its first use, which keeps the start short.
///
/// Threads: any.
public final class RuleTable {
    static final RuleTable OF_KINDS =
            new RuleTable(BundledText.read(RuleTable.class, "kind-rules.txt"));

    private final Map<String, List<String>> texts = new HashMap<>();
    private final Map<String, List<FieldRuleLine>> parsed = new ConcurrentHashMap<>();

    RuleTable(String table) {
        List<String> block = new ArrayList<>();
        for (String line : table.lines().toList()) {
            if (line.isBlank() || line.stripLeading().startsWith("#")) {
                continue;
            }
            if (line.startsWith(" ")) {
                block.add(line);
            } else {
                block = texts.computeIfAbsent(line, _ -> new ArrayList<>());
            }
        }
    }

    /// Applies a block of `kind-rules.txt` to a structure, even to an absent one.
    ///
    /// @throws IllegalArgumentException if there is no such block
    public static void check(String block, ValidatedField structure) {
        List<FieldRuleLine> lines = OF_KINDS.block(block);
        if (lines.isEmpty()) {
            throw new IllegalArgumentException("no such block of rules: " + block);
        }
        FieldRuleLine.checkAll(lines, structure, Set.of());
    }

    /// Applies the block `KIND`, `KIND:create` or `KIND:status` to an object, if there is one.
    public static void checkKind(String block, ValidatedField object) {
        FieldRuleLine.checkAll(OF_KINDS.block(block), object, Set.of());
    }

    Set<String> names() {
        return texts.keySet();
    }

    /// Empty if there is no such block.
    List<FieldRuleLine> block(String name) {
        List<FieldRuleLine> lines = parsed.get(name);
        return lines != null
                ? lines
                : parsed.computeIfAbsent(
                        name, _ -> parse(texts.getOrDefault(name, List.of()), "  "));
    }

    private static List<FieldRuleLine> parse(List<String> texts, String indentation) {
        String deeper = indentation + "  ";
        List<FieldRuleLine> lines = new ArrayList<>();
        int end = 0;
        while (end < texts.size()) {
            int first = end++;
            while (end < texts.size() && texts.get(end).startsWith(deeper)) {
                end++;
            }
            lines.add(
                    FieldRuleLine.parse(
                            texts.get(first), parse(texts.subList(first + 1, end), deeper)));
        }
        return lines;
    }
}
