package io.leme.gateway.kind.validation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A line of a table of rules, with the lines that are indented below it.
///
/// @param otherwise whether it begins with `else`
/// @param alias the path that errors name; null for that of the field
/// @param always whether all rules and nested lines also apply to an absent field
/// @param ofAbsent whether the line can report anything about an absent field
@SuppressWarnings("ArrayRecordComponent") // Never compared; every write iterates them.
record FieldRuleLine(
        boolean otherwise,
        RuleFieldPath[] paths,
        @Nullable RuleFieldPath alias,
        boolean always,
        boolean ofAbsent,
        FieldRule[] rules,
        RuleCondition[] conditions,
        List<FieldRuleLine> nested) {
    /// A word; quoted parts may contain spaces.
    private static final Pattern WORD = Pattern.compile("(?:[^\\s\"]++|\"[^\"]*+\")++");

    /// @throws IllegalArgumentException for an invalid line
    static FieldRuleLine parse(String line, List<FieldRuleLine> nested) {
        Iterator<String> words = WORD.matcher(line).results().map(MatchResult::group).iterator();
        String first = words.next();
        boolean otherwise = first.equals("else");
        RuleFieldPath[] paths = RuleFieldPath.parseAll(otherwise ? words.next() : first);
        RuleFieldPath alias = null;
        boolean always = paths[0].first() == null;
        List<FieldRule> rules = new ArrayList<>();
        List<RuleCondition> conditions = new ArrayList<>();
        while (words.hasNext()) {
            String word = words.next();
            if (word.equals("if") || word.equals("unless")) {
                conditions.add(RuleCondition.parse(word.equals("if"), words.next()));
            } else if (word.startsWith("as=")) {
                alias = RuleFieldPath.parse(word.substring("as=".length()).replace("\"", ""));
            } else if (word.equals("always")) {
                always = true;
            } else {
                rules.add(FieldRule.parse(word));
            }
        }
        boolean ofAbsent = always || rules.stream().anyMatch(FieldRule::ofAbsent);
        return new FieldRuleLine(
                otherwise,
                paths,
                alias,
                always,
                ofAbsent,
                rules.toArray(FieldRule[]::new),
                conditions.toArray(RuleCondition[]::new),
                nested);
    }

    /// Applies lines to a structure, from top to bottom.
    ///
    /// @param seen see [RuleCondition#holds]
    static void checkAll(List<FieldRuleLine> lines, ValidatedField structure, Set<String> seen) {
        boolean applied = false;
        for (int i = 0; i < lines.size(); i++) {
            FieldRuleLine line = lines.get(i);
            applied = (line.otherwise && applied) || line.check(structure, seen);
        }
    }

    /// @return whether the conditions hold
    boolean check(ValidatedField structure, Set<String> seen) {
        for (RuleCondition condition : conditions) {
            if (!condition.holds(structure, seen)) {
                return false;
            }
        }
        for (RuleFieldPath path : paths) {
            follow(path.start(structure), path.first(), structure, seen);
        }
        return true;
    }

    private void follow(
            ValidatedField start,
            RuleFieldPath.@Nullable Step first,
            ValidatedField structure,
            Set<String> seen) {
        ValidatedField field = start;
        for (var step = first; step != null; step = step.next()) {
            if (step.isEachElement()) {
                Set<String> ofList = new HashSet<>();
                for (ValidatedField element : field.elements()) {
                    follow(element, step.next(), structure, ofList);
                }
                return;
            }
            JsonNode value = field.value().path(step.name());
            if (!ofAbsent && !ValidatedField.isPresent(value)) {
                return;
            }
            field = field.at(step, value);
        }
        // A null in a list is an empty element.
        boolean present = always || first == null || field.isPresent();
        apply(
                alias == null ? field : alias.in(structure).with(field.value()),
                present,
                structure,
                seen);
    }

    /// Reports only the first violation, and then skips the nested lines.
    private void apply(
            ValidatedField field, boolean present, ValidatedField structure, Set<String> seen) {
        int before = field.errors().size();
        for (FieldRule rule : rules) {
            if (present || rule.ofAbsent()) {
                rule.check().accept(field, structure);
                if (field.errors().size() > before) {
                    return;
                }
            }
        }
        if (present) {
            checkAll(nested, field, seen);
        }
    }
}
