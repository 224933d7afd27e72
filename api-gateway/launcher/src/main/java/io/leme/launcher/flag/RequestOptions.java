package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.gateway.config.BrowserSettings;
import io.leme.gateway.config.ConnectionSettings;
import io.leme.gateway.config.RequestLimits;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.config.ShutdownSettings;
import io.leme.gateway.config.SniCertificate;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/// Reads the flags for connections, request limits, shutdown and browsers.
final class RequestOptions {

    private static final double MAX_GOAWAY_CHANCE = 0.02;

    private RequestOptions() {}

    /// @param further certificates, after those of `--tls-sni-cert-key`
    static ServingSettings settings(CommandLine line, List<SniCertificate> further) {
        List<SniCertificate> named = TlsOptions.sniCertificates(line);
        ConnectionSettings connections =
                connections(line, Stream.concat(named.stream(), further.stream()).toList());
        for (SniCertificate each : named) {
            for (Path file : List.of(each.files().certificate(), each.files().key())) {
                var _ = FlagChecks.file(line, "--tls-sni-cert-key", Optional.of(file));
            }
        }
        RequestLimits limits = limits(line);
        int port = FlagChecks.port(line, "--advertise-port");
        return new ServingSettings(
                connections,
                limits,
                shutdown(line, limits),
                browsers(line),
                externalHost(line),
                port == 0 ? OptionalInt.empty() : OptionalInt.of(port),
                line.period("--livez-grace-period"),
                FlagChecks.oneOf(line, "--logging-format", List.of("text", "json")).equals("json"));
    }

    private static Optional<String> externalHost(CommandLine line) {
        Optional<String> given = line.optional("--external-hostname");
        Optional<URI> url = given.flatMap(FlagChecks::hostAndPort);
        if (given.isPresent() && url.isEmpty()) {
            line.problem("--external-hostname", "is not of the form HOST[:PORT]");
        }
        return url.map(URI::getRawAuthority);
    }

    private static RequestLimits limits(CommandLine line) {
        int before = line.problems().size();
        var limits =
                new RequestLimits(
                        line.period("--request-timeout"),
                        Duration.ofSeconds(line.count("--min-request-timeout")),
                        line.count("--max-requests-inflight"),
                        line.count("--max-mutating-requests-inflight"),
                        line.isOn("--enable-priority-and-fairness"));
        // A value that can't be read counts as zero, and is reported already.
        if (line.problems().size() == before) {
            refuseZeros(limits, line);
        }
        return limits;
    }

    private static void refuseZeros(RequestLimits limits, CommandLine line) {
        if (limits.timeout().isZero()) {
            line.problem("--request-timeout must be positive");
        }
        if (limits.minWatchTimeout().isZero()) {
            line.problem("--min-request-timeout must be positive");
        }
        if (limits.priorityAndFairness() && limits.maxReading() == 0 && limits.maxMutating() == 0) {
            line.problem(
                    "--max-requests-inflight and --max-mutating-requests-inflight must add up"
                            + " to something positive");
        }
    }

    private static ShutdownSettings shutdown(CommandLine line, RequestLimits limits) {
        // Ctrl-C ends `leme up` quickly, unless it is told how long requests may take.
        boolean brief = line.command().name().equals("up") && !line.isGiven("--request-timeout");
        return new ShutdownSettings(
                line.period("--shutdown-delay-duration"),
                line.isOn("--shutdown-send-retry-after"),
                line.period("--shutdown-watch-termination-grace-period"),
                brief ? ShutdownSettings.AT_ONCE.drainTimeout() : limits.timeout());
    }

    private static ConnectionSettings connections(CommandLine line, List<SniCertificate> named) {
        int streams = line.count("--http2-max-streams-per-connection");
        return new ConnectionSettings(
                TlsOptions.policy(line),
                named,
                streams == 0 ? ConnectionSettings.STANDARD.maxStreams() : streams,
                goawayChance(line),
                line.isOn("--permit-port-sharing"),
                line.isOn("--permit-address-sharing"));
    }

    private static double goawayChance(CommandLine line) {
        double chance = line.decimal("--goaway-chance");
        if (chance >= 0 && chance <= MAX_GOAWAY_CHANCE) {
            return chance;
        }
        line.problem("--goaway-chance can not be less than 0 or greater than 0.02");
        return 0;
    }

    private static BrowserSettings browsers(CommandLine line) {
        List<String> directives = line.list("--strict-transport-security-directives");
        for (String each : directives) {
            if (!each.matches("includeSubDomains|preload|max-age=(\\d+|\"\\d+\")")) {
                line.problem(
                        "--strict-transport-security-directives: "
                                + each
                                + " is none of max-age=SECONDS, includeSubDomains, preload");
            }
        }
        return new BrowserSettings(
                directives,
                line.list("--cors-allowed-origins").stream()
                        .flatMap(each -> origin(each, line).stream())
                        .toList(),
                line.isOn("--console"));
    }

    /// Without both ends, `example.com` would also allow `example.com.evil.net`.
    private static Optional<Pattern> origin(String regex, CommandLine line) {
        boolean hasStart = regex.contains("^") || regex.contains("//");
        boolean hasEnd = regex.contains("$") || regex.contains(":");
        if (!hasStart || !hasEnd) {
            line.problem(
                    "--cors-allowed-origins: "
                            + regex
                            + " does not pin to start/end of host in the origin header");
        }
        try {
            return Optional.of(Pattern.compile(regex));
        } catch (PatternSyntaxException e) {
            line.problem(
                    "--cors-allowed-origins: %s is not a regular expression: %s"
                            .formatted(regex, e.getDescription()));
            return Optional.empty();
        }
    }
}
