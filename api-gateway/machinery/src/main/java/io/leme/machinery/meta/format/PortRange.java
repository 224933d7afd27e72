package io.leme.machinery.meta.format;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The ports from `first` to `last`, both included.
public record PortRange(int first, int last) {
    private static final int MAX_PORT = 65_535;
    private static final Pattern FORM = Pattern.compile("([0-9]{1,5})(?:([-+])([0-9]{1,5}))?");

    public PortRange {
        if (!isValid(first, last)) {
            throw new IllegalArgumentException("no range of ports: " + first + "-" + last);
        }
    }

    /// Parses `FIRST-LAST`, `FIRST+OFFSET` or a single port, as Kubernetes does.
    public static Optional<PortRange> parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        int first = Integer.parseInt(parts.group(1));
        int second = parts.group(3) == null ? first : Integer.parseInt(parts.group(3));
        int last = "+".equals(parts.group(2)) ? first + second : second;
        return isValid(first, last) ? Optional.of(new PortRange(first, last)) : Optional.empty();
    }

    private static boolean isValid(int first, int last) {
        return first >= 0 && first <= last && last <= MAX_PORT;
    }

    public int size() {
        return last - first + 1;
    }

    public boolean contains(int port) {
        return port >= first && port <= last;
    }

    @Override
    public String toString() {
        return first + "-" + last;
    }
}
