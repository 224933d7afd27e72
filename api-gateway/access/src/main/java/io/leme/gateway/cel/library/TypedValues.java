package io.leme.gateway.cel.library;

import io.leme.machinery.meta.format.Quantity;
import java.util.Optional;

/// The values of the library's types, for variables that have them.
public final class TypedValues {
    private TypedValues() {}

    /// Empty if the text is no quantity.
    public static Optional<Object> quantity(String text) {
        return Quantity.amount(text).map(QuantityFunctions.Amount::of);
    }

    /// Empty if the text is no semantic version.
    public static Optional<Object> version(String text) {
        return SemanticVersion.parse(text, false).map(Object.class::cast);
    }
}
