package io.leme.gateway.kubeconfig;

import io.leme.common.file.ReloadedFile;
import io.leme.gateway.config.WebhookSettings;
import io.leme.gateway.configfile.ConfigField;
import io.leme.gateway.outbound.DialOptions;
import io.leme.gateway.outbound.EgressProxy;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.gateway.outbound.OutboundClient;
import io.leme.gateway.webhook.ReviewWebhook;
import io.leme.gateway.webhook.WebhookClient;
import io.leme.gateway.webhook.WebhookCredentials;
import io.leme.gateway.webhook.WebhookUser;
import io.leme.machinery.pki.PemFiles;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Creates the client of a webhook from the current context of a kubeconfig. Its cluster is the
/// webhook, its user is the gateway, and its paths are relative to itself.
public final class WebhookKubeconfig {
    private static final long MAX_ANSWER_BYTES = 1 << 20;

    private WebhookKubeconfig() {}

    /// The webhook that flags describe.
    ///
    /// @throws ConfigFileException if its kubeconfig can't be used
    public static ReviewWebhook webhook(WebhookSettings settings, Optional<EgressProxy> egress) {
        return new ReviewWebhook(
                read(settings.kubeconfig(), egress), settings.version(), ReviewWebhook.MAX_TIMEOUT);
    }

    /// @throws ConfigFileException if the kubeconfig can't be used
    public static WebhookClient read(Path file, Optional<EgressProxy> egress) {
        var entries = KubeconfigEntries.read(List.of(file));
        ConfigField context = entries.named("context", entries.currentContext());
        ConfigField cluster = entries.named("cluster", context.at("cluster"));
        ConfigField user = entries.named("user", context.at("user"));
        KubeconfigCluster server = KubeconfigCluster.read(cluster);
        Optional<HttpUrl> proxy = cluster.at("proxy-url").parsed(HttpUrl::parseProxy);
        WebhookUser credentials = new KubeconfigUser(user).read(server.isSecure());
        if (proxy.isPresent() && egress.isPresent()) {
            cluster.at("proxy-url").forbidden("the egress selection controlplane has a proxy too");
        }
        cluster.requireValid();
        var rotated =
                cluster.at("certificate-authority")
                        .siblingFile()
                        .map(path ->
                                ReloadedFile.startingWith(
                                        server.authorities().orElseThrow(),
                                        () -> PemFiles.certificates(path),
                                        path));
        return new WebhookClient(
                new OutboundClient(),
                server.server(),
                () ->
                        new DialOptions(
                                rotated.map(ReloadedFile::latest).or(server::authorities),
                                credentials.identity().get(),
                                server.serverName(),
                                Optional.empty(),
                                proxy,
                                true,
                                egress),
                credentials.authorization(),
                _ -> true,
                MAX_ANSWER_BYTES);
    }

    /// All users of a kubeconfig, for admission webhooks. That of the current context is shown to
    /// the webhooks that no name matches.
    ///
    /// @throws ConfigFileException if one can't be used
    public static WebhookCredentials credentials(Path file) {
        ConfigField top = ConfigField.read(file).object();
        Map<String, WebhookUser> users = new HashMap<>();
        Set<String> names = new HashSet<>();
        for (ConfigField each : top.at("users").elements()) {
            users.put(
                    each.at("name").uniqueText(names),
                    new KubeconfigUser(each.at("user").object()).read(true));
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
}
