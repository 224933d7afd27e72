package io.leme.gateway.server.access;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.leme.gateway.config.access.WebhookSettings;
import io.leme.gateway.webhook.ReviewWebhook;
import io.leme.gateway.webhook.WebhookClient;
import io.leme.gateway.webhook.WebhookCredentials;
import io.leme.gateway.webhook.WebhookUser;
import io.leme.machinery.pki.Identity;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Creates the client of a webhook from the current context of a kubeconfig. Its cluster is the
/// webhook, its user is the gateway, and its paths are relative to itself.
public final class WebhookKubeconfig {
    private static final long MAX_ANSWER_BYTES = 1 << 20;

    private final Path file;
    private final ConfigField cluster;
    private final ConfigField user;

    private WebhookKubeconfig(Path file, ConfigField top) {
        ConfigField context = named(top, "context", top.at("current-context"));
        this.file = file;
        this.cluster = named(top, "cluster", context.at("cluster"));
        this.user = named(top, "user", context.at("user"));
    }

    /// The webhook that flags describe.
    ///
    /// @throws AccessFileException if its kubeconfig can't be used
    public static ReviewWebhook webhook(WebhookSettings settings) {
        return new ReviewWebhook(
                read(settings.kubeconfig()), settings.version(), ReviewWebhook.MAX_TIMEOUT);
    }

    /// @throws AccessFileException if the kubeconfig can't be used
    public static WebhookClient read(Path file) {
        return new WebhookKubeconfig(file, ConfigField.parse(file, ReloadedFile.read(file)))
                .client();
    }

    /// All users of a kubeconfig, for admission webhooks. That of the current context is shown to
    /// the webhooks that no name matches.
    ///
    /// @throws AccessFileException if one can't be used
    static WebhookCredentials credentials(Path file) {
        ConfigField top = ConfigField.parse(file, ReloadedFile.read(file)).object();
        Map<String, WebhookUser> users = new HashMap<>();
        Set<String> names = new HashSet<>();
        for (ConfigField each : top.at("users").elements()) {
            users.put(
                    each.at("name").uniqueText(names),
                    new KubeconfigUser(file, each.at("user").object()).read(true));
        }
        String current = top.at("current-context").text();
        WebhookUser fallback =
                top.at("contexts").elements().stream()
                        .filter(each -> each.at("name").text().equals(current))
                        .map(each -> users.get(each.at("context").at("user").text()))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(WebhookUser.ANONYMOUS);
        top.requireValid();
        return new WebhookCredentials(users, fallback);
    }

    private static ConfigField named(ConfigField top, String kind, ConfigField name) {
        for (ConfigField each : top.at(kind + "s").elements()) {
            if (each.at("name").text().equals(name.text())) {
                return each.at(kind).object();
            }
        }
        if (name.hasText()) {
            name.invalid("there is no such " + kind);
        }
        return new ConfigField(kind, MissingNode.getInstance(), top.source());
    }

    private WebhookClient client() {
        if (cluster.at("proxy-url").isPresent()) {
            cluster.at("proxy-url").forbidden("not supported");
        }
        KubeconfigCluster server = KubeconfigCluster.read(file, cluster);
        WebhookUser credentials = new KubeconfigUser(file, user).read(server.isSecure());
        var connector = new Connector(credentials, server);
        cluster.requireValid();
        try {
            var _ = connector.client();
        } catch (GeneralSecurityException | IOException e) {
            throw new AccessFileException(file, e);
        }
        return new WebhookClient(
                connector,
                server.server(),
                !server.names().isEmpty(),
                credentials.authorization(),
                MAX_ANSWER_BYTES);
    }

    /// The HTTP client for the present certificate of the gateway.
    private static final class Connector implements WebhookClient.Connector {
        private final WebhookUser user;
        private final KubeconfigCluster server;
        private Optional<Identity> shown = Optional.empty();
        private @Nullable HttpClient client;

        Connector(WebhookUser user, KubeconfigCluster server) {
            this.user = user;
            this.server = server;
        }

        @Override
        public synchronized HttpClient client() throws GeneralSecurityException, IOException {
            Optional<Identity> identity = user.identity().get();
            if (client == null || !identity.equals(shown)) {
                var version =
                        server.isSecure() ? HttpClient.Version.HTTP_2 : HttpClient.Version.HTTP_1_1;
                client = server.client(identity).version(version).build();
                shown = identity;
            }
            return client;
        }
    }
}
