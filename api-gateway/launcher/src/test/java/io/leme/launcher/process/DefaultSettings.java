package io.leme.launcher.process;

import io.leme.gateway.config.Activity;
import io.leme.gateway.config.AdmissionSettings;
import io.leme.gateway.config.AnonymousAccess;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.AuthorizationSettings;
import io.leme.gateway.config.EncryptionSettings;
import io.leme.gateway.config.HistoryRetention;
import io.leme.gateway.config.IdentityProviders;
import io.leme.gateway.config.ReleaseSettings;
import io.leme.gateway.config.ServiceSettings;
import io.leme.gateway.config.StorageSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The settings that a gateway has without flags.
public final class DefaultSettings {
    public static final ApiSettings API = api(false, ReleaseSettings.STANDARD);
    public static final ApiSettings API_OF_UP = api(true, ReleaseSettings.STANDARD);
    public static final StorageSettings STORAGE = storage(HistoryRetention.OFF);

    private DefaultSettings() {}

    /// @param joinable whether bootstrap tokens and the roles of anonymous callers apply
    public static ApiSettings api(boolean joinable, ReleaseSettings release) {
        return new ApiSettings(
                Optional.empty(),
                ServiceSettings.STANDARD,
                AuthorizationSettings.ByFlags.STANDARD,
                joinable ? AnonymousAccess.BY_ROLES_OR_FILE : AnonymousAccess.HEALTH_AND_VERSION,
                AdmissionSettings.STANDARD,
                release,
                new ApiSettings.TokenNames(
                        List.of(), List.of(), Optional.empty(), Optional.empty(), true, true),
                joinable,
                new IdentityProviders(Optional.empty(), Optional.empty(), Optional.empty()),
                ApiSettings.ServiceRouting.CLUSTER_IP,
                ApiSettings.DEFAULT_MAX_RULE_AGE,
                Activity.STANDARD);
    }

    public static StorageSettings storage(HistoryRetention history) {
        return new StorageSettings(
                new EncryptionSettings(Optional.empty(), false),
                false,
                Map.of(),
                Duration.ofHours(1),
                Duration.ofMinutes(1),
                Duration.ofMinutes(5),
                true,
                Optional.empty(),
                history);
    }
}
