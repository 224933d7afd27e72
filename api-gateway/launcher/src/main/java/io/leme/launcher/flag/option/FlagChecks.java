package io.leme.launcher.flag.option;

import io.leme.machinery.pki.IdentityFiles;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Validates single values of a command line; each problem names its flag.
///
/// @param problems receives the problems found
public record FlagChecks(List<String> problems) {
    private static final int MAX_PORT = 65_535;

    /// Requires that a configured file is readable.
    public Optional<Path> file(String flag, Optional<Path> path) {
        path.filter(file -> !Files.isReadable(file) || Files.isDirectory(file))
                .ifPresent(file ->
                        problems.add(flag + ": " + file + " is not a file that can be read"));
        return path.map(file -> file.toAbsolutePath().normalize());
    }

    /// Requires a valid port; 0 means any free port.
    public int port(String flag, int port) {
        if (port < 0 || port > MAX_PORT) {
            problems.add(flag + ": " + port + " is not a port");
        }
        return port;
    }

    /// Requires that two flags are given requireTogether or not at all.
    public void requireTogether(String one, boolean oneGiven, String other, boolean otherGiven) {
        if (oneGiven != otherGiven) {
            problems.add(
                    (oneGiven ? one : other) + " needs " + (oneGiven ? other : one) + " with it");
        }
    }

    /// Requires that a certificate and its key are given together, or neither.
    public Optional<IdentityFiles> keyPair(OptionValues values, Option certificate, Option key) {
        String certificateFlag = values.nameOf(certificate);
        String keyFlag = values.nameOf(key);
        Optional<Path> certificatePath = values.path(certificate);
        Optional<Path> keyPath = values.path(key);
        requireTogether(certificateFlag, certificatePath.isPresent(), keyFlag, keyPath.isPresent());
        Optional<Path> certificateFile = file(certificateFlag, certificatePath);
        Optional<Path> keyFile = file(keyFlag, keyPath);
        return certificateFile.flatMap(
                file -> keyFile.map(other -> new IdentityFiles(file, other)));
    }

    /// Requires that store endpoints have the form `http://HOST:PORT` or `https://HOST:PORT`.
    public void endpoints(String flag, List<String> endpoints) {
        for (String endpoint : endpoints) {
            if (!isEndpoint(endpoint)) {
                problems.add(flag + ": " + endpoint + " is not of the form http[s]://HOST:PORT");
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
