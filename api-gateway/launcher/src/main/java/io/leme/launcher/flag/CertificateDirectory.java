package io.leme.launcher.flag;

import io.leme.common.cli.UsageException;
import io.leme.machinery.pki.IdentityFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The directory of `--cert-dir`, where kube-apiserver keeps its certificate. A generated
/// certificate is linked there, so that it can be renewed in one place.
///
/// @param root absolute
public record CertificateDirectory(Path root) {
    /// The certificate that somebody else has put here.
    Optional<IdentityFiles> configured() {
        boolean found = Files.isReadable(certificate()) && Files.isReadable(key());
        return found && !isGenerated()
                ? Optional.of(new IdentityFiles(certificate(), key()))
                : Optional.empty();
    }

    /// Links a generated certificate and its key, unless that has been done.
    ///
    /// @throws UsageException if that would replace a file
    public void link(IdentityFiles generated) {
        for (Path file : List.of(certificate(), key())) {
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                throw new UsageException(
                        "--cert-dir: %s is not part of a pair that can be read".formatted(file));
            }
        }
        try {
            Files.createDirectories(root);
            link(certificate(), generated.certificate());
            link(key(), generated.key());
        } catch (IOException e) {
            throw new UncheckedIOException(root + " can't take the certificate", e);
        }
    }

    private static void link(Path link, Path target) throws IOException {
        if (!Files.isSymbolicLink(link) || !Files.readSymbolicLink(link).equals(target)) {
            Files.deleteIfExists(link);
            Files.createSymbolicLink(link, target);
        }
    }

    /// Whether the key is a link to the generated one. Mounted secrets are links too.
    private boolean isGenerated() {
        try {
            return Files.isSymbolicLink(key())
                    && Files.readSymbolicLink(key()).endsWith(Path.of("pki", "server.key"));
        } catch (IOException e) {
            throw new UncheckedIOException(key() + " can't be read", e);
        }
    }

    private Path certificate() {
        return root.resolve("apiserver.crt");
    }

    private Path key() {
        return root.resolve("apiserver.key");
    }
}
