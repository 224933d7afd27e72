package io.leme.launcher.flag;

import io.leme.gateway.config.ConnectionSettings;
import io.leme.gateway.config.RequestLimits;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.config.SniCertificate;
import io.leme.launcher.flag.option.FlagChecks;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import io.leme.launcher.flag.serving.BrowserOptions;
import io.leme.launcher.flag.serving.ConnectionOptions;
import io.leme.launcher.flag.serving.LimitOptions;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// The options of `leme gateway` about its connections and the requests on them.
final class RequestOptions {
    private static final Option EXTERNAL_HOST =
            new Option(
                    "--external-hostname",
                    "HOST[:PORT]",
                    "The gateway's name in discovery and in the URL of its public keys"
                            + " (default: --advertise-address).");
    private static final Option ADVERTISED_PORT =
            new Option(
                    "--advertise-port",
                    "PORT",
                    "0",
                    "The port that pods are sent to, as in k3s; 0 is --secure-port.");
    private static final Option LIVEZ_GRACE =
            new Option(
                    "--livez-grace-period",
                    "DURATION",
                    "0s",
                    "Time after the start in which /livez passes while caches are being filled.");
    private static final Option LOG_FORMAT =
            new Option("--logging-format", "FORMAT", "text", "text or json.");

    static final List<Option> ALL =
            Stream.of(
                            ConnectionOptions.ALL,
                            LimitOptions.ALL,
                            BrowserOptions.ALL,
                            List.of(EXTERNAL_HOST, ADVERTISED_PORT, LIVEZ_GRACE, LOG_FORMAT))
                    .flatMap(List::stream)
                    .toList();

    private RequestOptions() {}

    static ServingSettings settings(OptionValues values, FlagChecks checks, List<String> notices) {
        List<String> problems = checks.problems();
        ConnectionSettings connections = ConnectionOptions.settings(values, problems, notices);
        for (SniCertificate each : connections.sniCertificates()) {
            for (Path file : List.of(each.files().certificate(), each.files().key())) {
                var _ = checks.file("--tls-sni-cert-key", Optional.of(file));
            }
        }
        RequestLimits limits = LimitOptions.limits(values, problems);
        int port = checks.port(ADVERTISED_PORT.name(), values.number(ADVERTISED_PORT));
        return new ServingSettings(
                connections,
                limits,
                LimitOptions.shutdown(values, limits),
                BrowserOptions.settings(values, problems),
                externalHost(values, problems),
                port == 0 ? OptionalInt.empty() : OptionalInt.of(port),
                values.period(LIVEZ_GRACE),
                isJsonLog(values, problems));
    }

    /// An address of IPv6 gets its brackets.
    private static Optional<String> externalHost(OptionValues values, List<String> problems) {
        String given = values.text(EXTERNAL_HOST);
        if (given.isEmpty()) {
            return Optional.empty();
        }
        String host = given.matches("[^\\[]*:.*:.*") ? "[" + given + "]" : given;
        if (!isAuthority(host)) {
            problems.add(EXTERNAL_HOST.name() + ": " + given + " is not of the form HOST[:PORT]");
        }
        return Optional.of(host);
    }

    private static boolean isAuthority(String text) {
        try {
            var url = new URI("https://" + text);
            return url.getHost() != null
                    && url.getUserInfo() == null
                    && text.equals(url.getRawAuthority());
        } catch (URISyntaxException _) {
            return false;
        }
    }

    private static boolean isJsonLog(OptionValues values, List<String> problems) {
        String format = values.text(LOG_FORMAT);
        if (!format.equals("text") && !format.equals("json")) {
            problems.add(LOG_FORMAT.name() + ": " + format + " is neither text nor json");
        }
        return format.equals("json");
    }
}
