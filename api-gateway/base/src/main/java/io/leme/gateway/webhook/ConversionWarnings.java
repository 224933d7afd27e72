package io.leme.gateway.webhook;

import java.util.function.Consumer;
import java.util.function.Supplier;

/// Takes the warnings of simulated conversions to the request that has caused them. Conversion
/// happens in the store of a resource, which knows no request.
public final class ConversionWarnings {
    private static final ScopedValue<Consumer<String>> CURRENT = ScopedValue.newInstance();

    private ConversionWarnings() {}

    /// Runs a request whose conversions report to `warnings`.
    public static <T> T to(Consumer<String> warnings, Supplier<T> request) {
        return ScopedValue.where(CURRENT, warnings).call(request::get);
    }

    /// Does nothing outside of a request, as in a watch.
    static void add(String text) {
        if (CURRENT.isBound()) {
            CURRENT.get().accept(text);
        }
    }
}
