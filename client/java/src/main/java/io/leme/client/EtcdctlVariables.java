package io.leme.client;

import io.leme.client.config.Endpoint;
import io.leme.client.config.TlsMaterial;
import io.leme.client.config.UserPassword;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads the settings of a connection from the environment variables of etcdctl.
final class EtcdctlVariables {
    private final Map<String, String> variables;

    EtcdctlVariables(Map<String, String> variables) {
        this.variables = variables;
    }

    Optional<List<Endpoint>> endpoints() {
        return value("ETCDCTL_ENDPOINTS").map(EtcdctlVariables::parseEndpoints);
    }

    private static List<Endpoint> parseEndpoints(String list) {
        try {
            return Arrays.stream(list.split(",", -1))
                    .map(String::strip)
                    .map(Endpoint::parse)
                    .distinct()
                    .toList();
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(
                    "ETCDCTL_ENDPOINTS: " + invalid.getMessage(), invalid);
        }
    }

    Optional<TlsMaterial> tls() {
        Path authorities = file("ETCDCTL_CACERT");
        Path certificate = file("ETCDCTL_CERT");
        Path key = file("ETCDCTL_KEY");
        if ((certificate == null) != (key == null)) {
            throw new IllegalArgumentException("ETCDCTL_CERT and ETCDCTL_KEY need each other");
        }
        return authorities == null && certificate == null
                ? Optional.empty()
                : Optional.of(new TlsMaterial(authorities, certificate, key));
    }

    Optional<UserPassword> user() {
        return value("ETCDCTL_USER").map(this::withPassword);
    }

    /// With `ETCDCTL_PASSWORD`, a colon belongs to the name, as in etcdctl.
    private UserPassword withPassword(String user) {
        Optional<String> password = value("ETCDCTL_PASSWORD");
        if (password.isPresent()) {
            return new UserPassword(user, password.get());
        }
        int colon = user.indexOf(':');
        if (colon < 1) {
            throw new IllegalArgumentException(
                    "ETCDCTL_USER must be NAME:PASSWORD, unless ETCDCTL_PASSWORD is set");
        }
        return new UserPassword(user.substring(0, colon), user.substring(colon + 1));
    }

    private @Nullable Path file(String name) {
        return value(name).map(Path::of).orElse(null);
    }

    private Optional<String> value(String name) {
        return Optional.ofNullable(variables.get(name)).filter(text -> !text.isEmpty());
    }
}
