package io.leme.gateway.encryption;

import io.leme.common.file.DurableFiles;
import io.leme.gateway.encryption.EncryptionConfig.Entry;
import io.leme.gateway.encryption.cipher.Secretbox;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/// An EncryptionConfiguration with random keys for secrets, for a cluster that is given none.
public final class GeneratedKeyFile {
    private GeneratedKeyFile() {}

    /// Writes the file with a new key, unless it exists.
    ///
    /// @param file in an existing folder that no other process writes
    /// @throws java.io.UncheckedIOException if it can't be written
    public static void createIfAbsent(Path file) {
        if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
            write(file, text(List.of(newKey("key1", new SecureRandom()), new Entry.Unencrypted())));
        }
    }

    /// Writes the file for its owner alone. It is on disk when this returns, so no crash leaves
    /// encrypted values without their key.
    public static void write(Path file, String text) {
        DurableFiles.writeSecret(file, text);
        DurableFiles.sync(file.toAbsolutePath().resolveSibling("."));
    }

    /// Secretbox, because its key needs no rotation however many values it encrypts.
    public static Entry.Key newKey(String name, SecureRandom random) {
        byte[] secret = new byte[Secretbox.KEY_BYTES];
        random.nextBytes(secret);
        return new Entry.Key(KeyAlgorithm.SECRETBOX, name, secret);
    }

    /// @param providers the writing one first; none of KMS
    public static String text(List<Entry> providers) {
        return """
        # Without these keys the secrets in the store and in its snapshots can't be read.
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
          - resources: [secrets]
            providers:
        """
                + providers.stream()
                        .map(each -> text(each).indent(6))
                        .collect(Collectors.joining());
    }

    private static String text(Entry provider) {
        return switch (provider) {
            case Entry.Unencrypted _ -> "- identity: {}";
            case Entry.Key key ->
                    "- %s:\n    keys:\n      - name: %s\n        secret: \"%s\""
                            .formatted(
                                    key.algorithm().field(),
                                    key.name(),
                                    Base64.getEncoder().encodeToString(key.secret()));
            case Entry.Kms _ -> throw new IllegalArgumentException("KMS has no key to generate");
        };
    }
}
