package io.leme.gateway.webhook;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The users of a kubeconfig, whose names select the webhooks that receive their credentials.
///
/// @param users by `HOST:PORT`, `HOST` for the port 443, either with `*` for its first labels, or
///   `*`
/// @param fallback for all other webhooks
public record WebhookCredentials(Map<String, WebhookUser> users, WebhookUser fallback) {
    public static final WebhookCredentials NONE =
            new WebhookCredentials(Map.of(), WebhookUser.ANONYMOUS);

    private static final int HTTPS = 443;

    public WebhookCredentials {
        users = Map.copyOf(users);
    }

    /// Chooses as kube-apiserver does: a name with the port before one without, and the longest
    /// match first. The API server itself gets no credentials.
    ///
    /// @param port negative for that of HTTPS
    public WebhookUser of(String host, int port) {
        boolean standard = port < 0 || port == HTTPS;
        if (standard && host.equals("kubernetes.default.svc")) {
            return WebhookUser.ANONYMOUS;
        }
        List<String> names = withWildcards(host + ":" + (standard ? HTTPS : port));
        if (standard) {
            names.addAll(withWildcards(host.replaceAll("^\\[|]$", "")));
        }
        names.add("*");
        return names.stream().map(users::get).filter(Objects::nonNull).findFirst().orElse(fallback);
    }

    private static List<String> withWildcards(String name) {
        List<String> names = new ArrayList<>(List.of(name));
        for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
            names.add("*" + name.substring(dot));
        }
        return names;
    }
}
