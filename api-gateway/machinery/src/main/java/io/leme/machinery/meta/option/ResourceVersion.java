package io.leme.machinery.meta.option;

import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.GoText;
import java.util.Optional;
import java.util.regex.Pattern;

/// Parses resourceVersions: store revisions as decimal numbers, which increase across all resource
/// types.
public final class ResourceVersion {
    private static final Pattern DIGITS = Pattern.compile("[0-9]+");

    private ResourceVersion() {}

    /// @throws ApiException without a reason when the text is not an unsigned number of at most 63
    ///   bits
    public static long parse(String text) {
        problem(text)
                .ifPresent(problem -> {
                    throw ApiErrors.unknown(problem);
                });
        return Long.parseLong(text);
    }

    /// The error text for an invalid version; empty if it is valid.
    public static Optional<String> problem(String text) {
        boolean digits = DIGITS.matcher(text).matches();
        try {
            if (digits && Long.parseLong(text) >= 0) {
                return Optional.empty();
            }
        } catch (NumberFormatException tooLarge) {
            // Reported below.
        }
        String why =
                "strconv.ParseUint: parsing %s: %s"
                        .formatted(
                                GoText.quoted(text),
                                digits ? "value out of range" : "invalid syntax");
        return Optional.of(FieldError.invalid("resourceVersion", text, why).toString());
    }
}
