package io.leme.machinery.meta.option;

import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.GoText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The query parameters of a request. If a parameter is repeated, its first value counts, except
/// for parameters that are lists.
@FunctionalInterface
public interface QueryParameters {
    Pattern WHOLE_NUMBER = Pattern.compile("[+-]?[0-9]+");

    /// All values of a parameter in their order; none if it is absent.
    List<String> all(String name);

    /// The first value of a parameter; empty if it is absent.
    default Optional<String> first(String name) {
        return all(name).stream().findFirst();
    }

    default String text(String name) {
        return first(name).orElse("");
    }

    /// Parses a boolean like Kubernetes: `0` and `false` in any case are false, everything else is
    /// true.
    default Optional<Boolean> flag(String name) {
        return first(name).map(value -> !value.equalsIgnoreCase("false") && !value.equals("0"));
    }

    /// @throws ApiException BadRequest when the text is empty or not a whole number
    default Optional<Long> number(String name) {
        return first(name).map(QueryParameters::parse);
    }

    private static long parse(String value) {
        boolean whole = WHOLE_NUMBER.matcher(value).matches();
        try {
            if (whole) {
                return Long.parseLong(value);
            }
        } catch (NumberFormatException tooLarge) {
            // Reported below.
        }

        throw ApiErrors.badRequest(
                "strconv.ParseInt: parsing %s: %s"
                        .formatted(
                                GoText.quoted(value),
                                whole ? "value out of range" : "invalid syntax"));
    }
}
