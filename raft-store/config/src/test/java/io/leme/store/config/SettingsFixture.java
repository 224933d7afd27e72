package io.leme.store.config;

import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.leme.store.config.MemberSettings.Security;
import io.leme.store.config.PortTlsSettings.Parameters;
import io.leme.store.config.StoreSettings.Request;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Parses flags for tests.
public final class SettingsFixture {
    static final Security NO_SECURITY =
            new Security(
                    Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), false);
    static final Parameters USUAL_TLS = new Parameters(List.of("TLSv1.3", "TLSv1.2"), List.of());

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
