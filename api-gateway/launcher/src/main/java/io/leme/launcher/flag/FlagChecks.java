package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.machinery.pki.IdentityFiles;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Validates files, ports and URLs in flags. Each problem names its flag.
public final class FlagChecks {
    static final int MAX_PORT = 65_535;

    private FlagChecks() {}

    /// Requires that a configured file is readable.
    static Optional<Path> file(CommandLine line, String flag) {
        return file(line, line.nameOf(flag), line.path(flag));
    }

    static Optional<Path> file(CommandLine line, String flag, Optional<Path> path) {
        path.filter(file -> !Files.isReadable(file) || Files.isDirectory(file))
                .ifPresent(file ->
                        line.problem(flag + ": " + file + " is not a file that can be read"));
        return path.map(file -> file.toAbsolutePath().normalize());
    }

    /// Requires one of a few words.
    static String oneOf(CommandLine line, String flag, List<String> allowed) {
        if (!allowed.contains(line.text(flag))) {
            line.problem(flag, "is not one of " + String.join(", ", allowed));
        }
        return line.text(flag);
    }

    /// Returns the items of a list that the parser takes, and reports the others.
    ///
    /// @param complaint a format for the item
    static <T> List<T> each(
            CommandLine line, String flag, Function<String, Optional<T>> parser, String complaint) {
        List<T> parsed = new ArrayList<>();
        for (String item : line.list(flag)) {
            parser.apply(item)
                    .ifPresentOrElse(
                            parsed::add,
                            () -> line.problem(flag + ": " + complaint.formatted(item)));
        }
        return parsed;
    }

    /// Requires a valid port; 0 means any free port.
    public static int port(CommandLine line, String flag) {
        int port = line.number(flag);
        if (port < 0 || port > MAX_PORT) {
            line.problem(flag, "is not a port");
        }
        return port;
    }

    /// Requires that two flags are given together or not at all.
    static void requireTogether(
            CommandLine line, String one, boolean oneGiven, String other, boolean otherGiven) {
        if (oneGiven != otherGiven) {
            line.problem(
                    (oneGiven ? one : other) + " needs " + (oneGiven ? other : one) + " with it");
        }
    }

    /// Requires that a certificate and its key are given together, or neither.
    static Optional<IdentityFiles> keyPair(CommandLine line, String certificate, String key) {
        requireTogether(
                line,
                line.nameOf(certificate),
                line.path(certificate).isPresent(),
                line.nameOf(key),
                line.path(key).isPresent());
        Optional<Path> certificateFile = file(line, certificate);
        Optional<Path> keyFile = file(line, key);
        return certificateFile.flatMap(
                file -> keyFile.map(other -> new IdentityFiles(file, other)));
    }

    /// Requires that store endpoints have the form `http://HOST:PORT` or `https://HOST:PORT`.
    static void endpoints(CommandLine line, String flag, List<String> endpoints) {
        for (String endpoint : endpoints) {
            if (webUrl(endpoint).filter(url -> url.getPort() > 0).isEmpty()) {
                line.problem(flag + ": " + endpoint + " is not of the form http[s]://HOST:PORT");
            }
        }
    }

    /// Empty unless the text is a URL of HTTP or HTTPS with a host.
    static Optional<URI> webUrl(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(url -> url.getHost() != null && text.matches("https?://.*"));
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    /// Reads `HOST[:PORT]` as a URL of HTTPS. An address of IPv6 gets its brackets.
    static Optional<URI> hostAndPort(String text) {
        String authority = text.matches("[^\\[]*:.*:.*") ? "[" + text + "]" : text;
        return webUrl("https://" + authority)
                .filter(url ->
                        url.getUserInfo() == null && authority.equals(url.getRawAuthority()));
    }
}
