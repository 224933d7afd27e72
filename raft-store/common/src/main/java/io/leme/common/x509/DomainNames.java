package io.leme.common.x509;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// The domains of a name constraint. `example.com` stands for itself and all names below it,
/// `.example.com` for those below it, and an empty one for all names. Case makes no difference.
final class DomainNames {
    private final Set<String> domains = new HashSet<>();

    /// The domains without their first labels.
    private final Set<String> parents = new HashSet<>();

    /// Only suffixes of these lengths are looked up, so that a name of many labels costs little.
    private final Set<Integer> lengths = new HashSet<>();

    DomainNames(List<String> constraints) {
        for (String constraint : constraints) {
            String domain = constraint.toLowerCase(Locale.ROOT);
            domains.add(domain);
            lengths.add(domain.length());
            parents.add(withoutFirstLabel(domain));
        }
        parents.remove("");
    }

    /// Whether a name is empty, or consists of labels of visible ASCII characters.
    static boolean isValid(String name) {
        return name.chars().allMatch(each -> each > ' ' && each <= '~')
                && !name.startsWith(".")
                && !name.endsWith(".")
                && !name.contains("..");
    }

    static boolean isValidConstraint(String domain) {
        return !domain.equals(".")
                && isValid(domain.startsWith(".") ? domain.substring(1) : domain);
    }

    boolean isEmpty() {
        return domains.isEmpty();
    }

    boolean contains(String anyCase) {
        String name = anyCase.toLowerCase(Locale.ROOT);
        return lengths.stream()
                .map(length -> name.length() - length)
                .anyMatch(start ->
                        start >= 0
                                && isBetweenLabels(name, start)
                                && domains.contains(name.substring(start)));
    }

    private static boolean isBetweenLabels(String name, int index) {
        return index == 0
                || index == name.length()
                || name.charAt(index) == '.'
                || name.charAt(index - 1) == '.';
    }

    /// Whether they contain the name, or one that it stands for as a wildcard.
    boolean overlaps(String name) {
        return contains(name)
                || (name.startsWith("*")
                        && parents.contains(withoutFirstLabel(name.toLowerCase(Locale.ROOT))));
    }

    private static String withoutFirstLabel(String name) {
        int dot = name.indexOf('.');
        return dot < 0 ? "" : name.substring(dot);
    }
}
