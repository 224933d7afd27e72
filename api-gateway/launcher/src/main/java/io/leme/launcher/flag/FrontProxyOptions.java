package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.gateway.config.FrontProxySettings;
import io.leme.gateway.config.ProxyHeaders;
import io.leme.machinery.pki.IdentityFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads the flags for front proxies and aggregated API servers.
final class FrontProxyOptions {

    private FrontProxyOptions() {}

    static Optional<FrontProxySettings> settings(CommandLine line) {
        Optional<IdentityFiles> identity =
                FlagChecks.keyPair(line, "--proxy-client-cert-file", "--proxy-client-key-file");
        Optional<Path> authority = FlagChecks.file(line, "--requestheader-client-ca-file");
        if (line.path("--proxy-client-cert-file").isPresent() && authority.isEmpty()) {
            line.problem("--proxy-client-cert-file needs --requestheader-client-ca-file with it");
        }
        List<String> names = names(line, "--requestheader-allowed-names");
        var headers =
                new ProxyHeaders(
                        headers(line, "--requestheader-username-headers"),
                        headers(line, "--requestheader-uid-headers"),
                        headers(line, "--requestheader-group-headers"),
                        headers(line, "--requestheader-extra-headers-prefix"));
        if (!headers.user().isEmpty() && authority.isEmpty()) {
            line.warn(
                    "No effect of --requestheader-username-headers without"
                            + " --requestheader-client-ca-file: no proxy is trusted");
        }
        if (!headers.uid().isEmpty()
                && headers.uid().stream().noneMatch("X-Remote-Uid"::equalsIgnoreCase)) {
            line.problem(
                    "--requestheader-uid-headers lacks X-Remote-Uid, which aggregated API"
                            + " servers get");
        }
        return authority.map(file -> new FrontProxySettings(identity, file, names, headers));
    }

    private static List<String> headers(CommandLine line, String option) {
        return names(line, option).stream().map(String::strip).toList();
    }

    /// Refuses empty entries, because a list of nothing else would allow every name.
    private static List<String> names(CommandLine line, String option) {
        if (line.all(option).stream()
                .filter(value -> !value.isEmpty())
                .flatMap(value -> Stream.of(value.split(",", -1)))
                .anyMatch(String::isBlank)) {
            line.problem("empty value in " + option);
        }
        return line.list(option);
    }
}
