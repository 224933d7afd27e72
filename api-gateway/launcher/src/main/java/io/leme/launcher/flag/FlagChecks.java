package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.machinery.pki.IdentityFiles;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Validates files, ports and URLs in flags. Each problem names its flag.
final class FlagChecks {
    private static final int MAX_PORT = 65_535;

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

    /// Requires a valid port; 0 means any free port.
    static int port(CommandLine line, String flag) {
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
            if (!isEndpoint(endpoint)) {
                line.problem(flag + ": " + endpoint + " is not of the form http[s]://HOST:PORT");
            }
        }
    }

    private static boolean isEndpoint(String text) {
        try {
            URI uri = new URI(text);
            boolean web = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
            return web && uri.getHost() != null && uri.getPort() > 0;
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
