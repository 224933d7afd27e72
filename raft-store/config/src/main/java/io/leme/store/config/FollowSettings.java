package io.leme.store.config;

import io.leme.store.config.DiscoverySettings.Login;
import io.leme.store.config.PortTlsSettings.KeyFiles;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The cluster that a member follows, and its credentials there.
///
/// @param checkInterval between two comparisons of the hashes
/// @param acceptsAnySource whether a source with another history replaces the copy, unless it is
///   empty
public record FollowSettings(
        List<URI> endpoints,
        Optional<Path> authority,
        Optional<KeyFiles> certificate,
        Optional<Login> login,
        Mode mode,
        Duration checkInterval,
        boolean acceptsAnySource) {
    private static final int FIRST_FORMAT = 5;

    public enum Mode {
        /// Refuses writes.
        STANDBY,
        /// Passes writes on to the source.
        FORWARDING,
        /// For `leme up`, whose gateway decides about access. Reads do not ask the source, users
        /// are not copied, and the cluster can't be promoted.
        VIEW
    }

    public FollowSettings {
        endpoints = List.copyOf(endpoints);
    }

    public List<String> endpointTexts() {
        return endpoints.stream().map(URI::toString).toList();
    }

    /// Empty without `--follow`.
    static Optional<FollowSettings> of(
            FlagValues values, MemberSettings.Urls urls, MemberSettings.Security security) {
        if (values.given("--follow").isEmpty()) {
            // Not the user and the password, because a warning shows the value.
            Stream.of(
                            "--follow-forward-writes",
                            "--follow-accept-any-source",
                            "--follow-cacert",
                            "--follow-cert",
                            "--follow-key")
                    .forEach(flag -> values.warnNoEffect(flag, "there is no --follow"));
            return Optional.empty();
        }
        Optional<Path> authority = values.path("--follow-cacert");
        Optional<Path> chain = values.path("--follow-cert");
        Optional<Path> key = values.path("--follow-key");
        if (chain.isPresent() != key.isPresent()) {
            values.problem("--follow-cert and --follow-key need each other");
        }
        int maxFormat = values.natural("--max-storage-format");
        if (maxFormat > 0 && maxFormat < FIRST_FORMAT) {
            values.problem(
                    "--max-storage-format", "is too low for --follow, which needs " + FIRST_FORMAT);
        }
        Mode mode = mode(values);
        if (chain.isPresent() && !requiresCertificates(urls, security)) {
            String gap =
                    "this member uses a certificate at the source, but accepts clients without one";
            if (mode == Mode.FORWARDING) {
                values.problem(
                        "--follow-forward-writes: "
                                + gap
                                + "; use only https in the client URLs, and --trusted-ca-file");
            } else {
                values.warn("--follow-cert: " + gap + ", and serves them no keys");
            }
        }
        return Optional.of(
                new FollowSettings(
                        endpoints(values, authority.isPresent() || chain.isPresent()),
                        authority,
                        KeyFiles.of(chain, key),
                        values.login("--follow-user", "--follow-password"),
                        mode,
                        values.durationOrDefault("--follow-check-interval"),
                        values.isOn("--follow-accept-any-source")));
    }

    private static Mode mode(FlagValues values) {
        if (values.isOn("--follow-view")) {
            return Mode.VIEW;
        }
        return values.isOn("--follow-forward-writes") ? Mode.FORWARDING : Mode.STANDBY;
    }

    private static List<URI> endpoints(FlagValues values, boolean secure) {
        List<String> texts = values.list("--follow");
        List<URI> urls =
                texts.stream().flatMap(text -> SocketUrl.endpoint(text, secure).stream()).toList();
        if (urls.isEmpty() || urls.size() < texts.size()) {
            values.problem("--follow", "is not a list of [http[s]://]HOST:PORT");
        }
        return urls;
    }

    /// Whether no client gets in without a certificate.
    public static boolean requiresCertificates(
            MemberSettings.Urls urls, MemberSettings.Security security) {
        return security.client().filter(PortTlsSettings::requiresClientCertificates).isPresent()
                && Stream.concat(urls.listenClient().stream(), urls.listenClientHttp().stream())
                        .allMatch(url -> new SocketUrl(url).isSecure());
    }
}
