package io.leme.gateway.server.access;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.leme.gateway.config.access.WebhookSettings;
import io.leme.gateway.outbound.DialOptions;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.gateway.outbound.OutboundClient;
import io.leme.gateway.webhook.ReviewWebhook;
import io.leme.gateway.webhook.WebhookClient;
import io.leme.gateway.webhook.WebhookCredentials;
import io.leme.gateway.webhook.WebhookUser;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates the client of a webhook from the current context of a kubeconfig. Its cluster is the
/// webhook, its user is the gateway, and its paths are relative to itself.
public final class WebhookKubeconfig {
    private static final Logger LOG = LoggerFactory.getLogger(WebhookKubeconfig.class);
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
        KubeconfigCluster server = KubeconfigCluster.read(file, cluster);
        Optional<HttpUrl> proxy =
                KubeconfigCluster.url(cluster.at("proxy-url"), HttpUrl::parseProxy);
        WebhookUser credentials = new KubeconfigUser(file, user).read(server.isSecure());
        cluster.requireValid();
        ConfigField authority = cluster.at("certificate-authority");
        Supplier<Optional<List<X509Certificate>>> authorities =
                authority.hasText()
                        ? new RotatedAuthorities(
                                file.resolveSibling(authority.text()),
                                server.authorities().orElseThrow())
                        : server::authorities;
        return new WebhookClient(
                new OutboundClient(),
                server.server(),
                () ->
                        new DialOptions(
                                authorities.get(),
                                credentials.identity().get(),
                                server.serverName(),
                                Optional.empty(),
                                proxy,
                                true),
                credentials.authorization(),
                _ -> true,
                MAX_ANSWER_BYTES);
    }

    /// Authorities that follow their file, as in client-go. While it has none, the last are used.
    private static final class RotatedAuthorities
            implements Supplier<Optional<List<X509Certificate>>> {
        private final Path file;
        private List<X509Certificate> authorities;
        private String text = "";

        RotatedAuthorities(Path file, List<X509Certificate> authorities) {
            this.file = file;
            this.authorities = authorities;
        }

        @Override
        public synchronized Optional<List<X509Certificate>> get() {
            try {
                String now = ReloadedFile.read(file);
                if (!now.equals(text)) {
                    text = now;
                    authorities = PemFiles.certificates(file.toString(), now);
                }
            } catch (PkiException | AccessFileException unusable) {
                LOG.debug("The previous authorities stay in use: {}", unusable.getMessage());
            }
            return Optional.of(authorities);
        }
    }
}
