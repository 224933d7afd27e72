package io.leme.gateway.admission.podsecurity;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// The levels of the Pod Security Standards, from the most permissive to the strictest.
public enum SecurityLevel {
    PRIVILEGED,
    BASELINE,
    RESTRICTED;

    public static final String EXPECTED = "must be one of privileged, baseline, restricted";

    public static Optional<SecurityLevel> parse(String label) {
        return Arrays.stream(values()).filter(level -> level.toString().equals(label)).findFirst();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
