package io.leme.gateway.cel.library;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A version as defined by semver.org 2.0.0; build metadata is ignored.
///
/// @param numbers major, minor and patch
/// @param preRelease identifiers of a pre-release
record SemanticVersion(List<BigInteger> numbers, List<String> preRelease)
        implements Comparable<SemanticVersion> {
    private static final String NUMBER = "(0|[1-9][0-9]*)";
    private static final String IDENTIFIER = "(?:0|[1-9][0-9]*|[0-9]*[a-zA-Z-][0-9a-zA-Z-]*)";
    private static final String BUILD = "[0-9a-zA-Z-]+";
    private static final String REST =
            "(?:-(%1$s(?:\\.%1$s)*))?(?:\\+%2$s(?:\\.%2$s)*)?".formatted(IDENTIFIER, BUILD);
    private static final Pattern STRICT =
            Pattern.compile(NUMBER + "\\." + NUMBER + "\\." + NUMBER + REST);
    private static final Pattern TOLERANT =
            Pattern.compile("v?0*([0-9]+)(?:\\.0*([0-9]+)(?:\\.0*([0-9]+)" + REST + ")?)?");
    private static final Pattern DIGITS = Pattern.compile("[0-9]+");

    /// Numeric identifiers come first, and compare numerically.
    private static final Comparator<String> BY_PRECEDENCE =
            Comparator.<String, Boolean>comparing(each -> !DIGITS.matcher(each).matches())
                    .thenComparing((a, b) ->
                            DIGITS.matcher(a).matches() && DIGITS.matcher(b).matches()
                                    ? new BigInteger(a).compareTo(new BigInteger(b))
                                    : a.compareTo(b));

    /// Maximum length: matching the pattern takes stack space for each character.
    private static final int LONGEST = 500;

    /// Major, minor and patch fit into 64 bits.
    private static final int MOST_BITS = 63;

    /// @param tolerant also accepts a leading `v`, leading zeros and fewer than three numbers
    static Optional<SemanticVersion> parse(String text, boolean tolerant) {
        Matcher parts = (tolerant ? TOLERANT : STRICT).matcher(text);
        if (text.length() > LONGEST || !parts.matches()) {
            return Optional.empty();
        }
        List<BigInteger> numbers = List.of(number(parts, 1), number(parts, 2), number(parts, 3));
        boolean small = numbers.stream().allMatch(each -> each.bitLength() <= MOST_BITS);
        String preRelease = parts.group(4);
        return small
                ? Optional.of(
                        new SemanticVersion(
                                numbers,
                                preRelease == null ? List.of() : List.of(preRelease.split("\\."))))
                : Optional.empty();
    }

    private static BigInteger number(Matcher parts, int group) {
        String digits = parts.group(group);
        return digits == null ? BigInteger.ZERO : new BigInteger(digits);
    }

    @Override
    public int compareTo(SemanticVersion other) {
        for (int i = 0; i < numbers.size(); i++) {
            int difference = numbers.get(i).compareTo(other.numbers.get(i));
            if (difference != 0) {
                return difference;
            }
        }
        if (preRelease.isEmpty() || other.preRelease.isEmpty()) {
            return Boolean.compare(preRelease.isEmpty(), other.preRelease.isEmpty());
        }
        for (int i = 0; i < Math.min(preRelease.size(), other.preRelease.size()); i++) {
            int difference = BY_PRECEDENCE.compare(preRelease.get(i), other.preRelease.get(i));
            if (difference != 0) {
                return difference;
            }
        }
        return Integer.compare(preRelease.size(), other.preRelease.size());
    }
}
