package io.leme.launcher.flag.release;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads `--emulated-version` and `--min-compatibility-version`.
public final class VersionFlag {
    private static final Pattern VERSION =
            Pattern.compile("(?:(\\w+)\\s*=\\s*)?v?(\\d{1,4})\\.(\\d{1,4})(?:\\.(\\d{1,4}))?");

    private VersionFlag() {}

    /// @param values each `1.36` or `kube=1.36`
    /// @param oldest the lowest minor release that is valid
    /// @param newest the highest one
    /// @return the minor release; empty if there is no value
    /// @throws IllegalArgumentException for an invalid value
    public static Optional<Integer> minor(List<String> values, int oldest, int newest) {
        List<Integer> minors = values.stream().map(each -> minor(each, oldest, newest)).toList();
        if (minors.size() > 1) {
            throw new IllegalArgumentException(
                    "duplicate version flag, " + String.join(" and ", values));
        }
        return minors.stream().findFirst();
    }

    private static int minor(String value, int oldest, int newest) {
        var parts = VERSION.matcher(value.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    value + " is not a version such as 1." + newest + " or kube=1." + newest);
        }
        if (parts.group(1) != null && !parts.group(1).equals("kube")) {
            throw new IllegalArgumentException("component not registered: " + parts.group(1));
        }
        if (parts.group(4) != null && Integer.parseInt(parts.group(4)) != 0) {
            throw new IllegalArgumentException("patch version not allowed, got: " + value);
        }
        int minor = Integer.parseInt(parts.group(3));
        if (!parts.group(2).equals("1") || minor < oldest || minor > newest) {
            throw new IllegalArgumentException(
                    "version %s.%d is not between [1.%d, 1.%d]"
                            .formatted(parts.group(2), minor, oldest, newest));
        }
        return minor;
    }
}
