package io.leme.gateway.encryption;

import io.leme.gateway.encryption.cipher.Secretbox;
import io.leme.machinery.pki.AtomicFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;

/// An EncryptionConfiguration with a random key, for a cluster that is given none.
public final class GeneratedKeyFile {
    private GeneratedKeyFile() {}

    /// Writes the file for its owner alone, unless it exists. It is on disk when this returns, so
    /// no crash leaves encrypted values without their key.
    ///
    /// @param file in an existing folder that no other process writes
    /// @throws UncheckedIOException if it can't be written
    public static void createIfAbsent(Path file) {
        if (!Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        byte[] secret = new byte[Secretbox.KEY_BYTES];
        new SecureRandom().nextBytes(secret);
        AtomicFiles.writeSecret(file, configuration(Base64.getEncoder().encodeToString(secret)));
        try (FileChannel folder = FileChannel.open(file.toAbsolutePath().resolveSibling("."))) {
            folder.force(true);
        } catch (IOException e) {
            throw new UncheckedIOException(file + " can't be written", e);
        }
    }

    /// Secretbox, because its key needs no rotation however many values it encrypts.
    private static String configuration(String secret) {
        return """
        # Without this key the secrets in the store and in its snapshots can't be read.
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
          - resources: [secrets]
            providers:
              - secretbox:
                  keys:
                    - name: key1
                      secret: "%s"
              # Reads the secrets that were stored before this file was made.
              - identity: {}
        """
                .formatted(secret);
    }
}
