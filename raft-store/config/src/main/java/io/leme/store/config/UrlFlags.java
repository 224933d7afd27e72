package io.leme.store.config;

import io.leme.store.config.MemberSettings.Listeners;
import io.leme.store.config.MemberSettings.Urls;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Parses the flags for the addresses of a member.
record UrlFlags(FlagValues values) {
    private static final int HIGHEST_PORT = 65_535;

    /// @param peer the advertised peer URLs
    Urls urls(List<URI> peer) {
        if (values.given("--listen-client-urls").isPresent()
                && values.given("--advertise-client-urls").isEmpty()) {
            values.warn(
                    "--listen-client-urls is set without --advertise-client-urls: the cluster"
                            + " names this member to clients as "
                            + values.defaultOf("--advertise-client-urls"));
        }
        return new Urls(
                list("--listen-client-urls"),
                list("--listen-client-http-urls"),
                list("--listen-metrics-urls"),
                list("--advertise-client-urls"),
                list("--listen-peer-urls"),
                peer);
    }

    Listeners listeners() {
        // Only its syntax is checked, because the JDK always sets SO_REUSEADDR, as Go does.
        var _ = values.isOn("--socket-reuse-address");
        return new Listeners(
                values.isOn("--socket-reuse-port"),
                Set.copyOf(values.list("--cors")),
                Set.copyOf(values.list("--host-whitelist")));
    }

    List<URI> list(String flag) {
        Consumer<String> problems = what -> values.problem(flag + ": " + what);
        return values.list(flag).stream().flatMap(text -> url(text, problems).stream()).toList();
    }

    /// Parses `name=URL` pairs. A repeated name adds a URL to that member.
    static Map<String, List<URI>> members(String text, Consumer<String> problems) {
        Map<String, List<URI>> members = new TreeMap<>();
        List<URI> all = new ArrayList<>();
        for (String pair : FlagValues.words(text)) {
            int equals = pair.indexOf('=');
            if (equals < 0) {
                problems.accept("'" + pair + "' is not name=URL");
                continue;
            }
            String name = pair.substring(0, equals).strip();
            url(pair.substring(equals + 1).strip(), problems)
                    .ifPresent(url -> {
                        if (all.contains(url)) {
                            problems.accept("has the duplicate URL " + url);
                        }
                        all.add(url);
                        members.computeIfAbsent(name, _ -> new ArrayList<>()).add(url);
                    });
        }
        return members;
    }

    private static Optional<URI> url(String text, Consumer<String> problems) {
        try {
            // The path of a socket may have spaces, which Go takes and URI does not.
            URI url = new URI(text.replace(" ", "%20"));
            Optional<String> fault = fault(new SocketUrl(url));
            fault.ifPresent(what -> problems.accept(what + ": " + text));
            return fault.isEmpty() ? Optional.of(url) : Optional.empty();
        } catch (URISyntaxException wrong) {
            problems.accept("not a URL: " + text);
            return Optional.empty();
        }
    }

    private static Optional<String> fault(SocketUrl socket) {
        if (socket.isUnix()) {
            return Optional.empty();
        }
        if (!List.of("http", "https").contains(socket.scheme())) {
            return Optional.of("URL scheme must be http, https, unix, or unixs");
        }
        if (socket.host().isEmpty() || socket.port() < 0 || socket.port() > HIGHEST_PORT) {
            return Optional.of("URL address does not have the form \"host:port\"");
        }
        return socket.url().getPath().isEmpty()
                ? Optional.empty()
                : Optional.of("URL must not contain a path");
    }
}
