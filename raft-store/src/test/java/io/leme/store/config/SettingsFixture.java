package io.leme.store.config;

import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.leme.store.config.StoreSettings.Request;
import java.util.List;
import java.util.Map;

/// Parses flags for tests.
public final class SettingsFixture {
    private SettingsFixture() {}

    public static StoreSettings parse(String... arguments) {
        return ((Request.Start) StoreSettings.parse(List.of(arguments), Map.of())).settings();
    }

    /// The problems of flags that are refused.
    static List<String> problems(String... arguments) {
        return catchThrowableOfType(InvalidSettingsException.class, () -> parse(arguments))
                .problems();
    }
}
