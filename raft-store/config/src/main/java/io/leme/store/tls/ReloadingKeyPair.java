package io.leme.store.tls;

import io.leme.common.pem.KeyPairCheck;
import io.leme.common.pem.PemFile;
import io.leme.common.pem.UnusablePemException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The certificate and the private key of a port, in two files. Each handshake checks whether the
/// files have changed, and loads them if they match each other. Until they do, the old pair stays
/// in use and each handshake tries again, because what was wrong may not show in the files, such as
/// their permissions.
///
/// Threads: any. A handshake ends with the pair that it began with, which it refers to by its
/// alias.
final class ReloadingKeyPair {
    /// Logs under the name of the public class.
    private static final Logger LOG = LoggerFactory.getLogger(ReloadingKeyManager.class);

    private final String aliasPrefix;
    private final Path certificateFile;
    private final Path keyFile;
    private volatile Pair current;
    private volatile Pair previous;

    /// Why the files were refused last, so that it is logged once.
    private String problem = "";

    private record State(Stamp certificate, Stamp key) {}

    /// The attributes by which a change of a file is noticed.
    ///
    /// @param identity differs for a file that was moved here with its old time
    private record Stamp(FileTime modified, long size, @Nullable Object identity) {
        static Stamp of(Path file) throws IOException {
            var attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return new Stamp(
                    attributes.lastModifiedTime(), attributes.size(), attributes.fileKey());
        }
    }

    record Pair(
            String alias,
            long number,
            State state,
            List<X509Certificate> chain,
            PrivateKey privateKey) {}

    /// @throws IOException when the files have no usable pair
    ReloadingKeyPair(String aliasPrefix, Path certificateFile, Path keyFile) throws IOException {
        this.aliasPrefix = aliasPrefix;
        this.certificateFile = certificateFile;
        this.keyFile = keyFile;
        this.current = read(state(), 0);
        this.previous = current;
    }

    private State state() throws IOException {
        return new State(Stamp.of(certificateFile), Stamp.of(keyFile));
    }

    private Pair read(State state, long number) throws IOException {
        List<X509Certificate> chain = new PemFile(certificateFile).certificates();
        PrivateKey key = new PemFile(keyFile).privateKey();
        if (!keyFamily(chain.getFirst().getPublicKey().getAlgorithm())
                        .equals(keyFamily(key.getAlgorithm()))
                || !KeyPairCheck.isPair(chain.getFirst(), key)) {
            throw new UnusablePemException(keyFile + " is not the key of " + certificateFile);
        }
        return new Pair(aliasPrefix + number, number, state, chain, key);
    }

    private Pair refreshed() {
        try {
            State now = state();
            if (!now.equals(current.state)) {
                refresh(now);
            }
        } catch (IOException gone) {
            LOG.debug("the files of a certificate are being replaced: {}", gone.toString());
        }
        return current;
    }

    private synchronized void refresh(State now) {
        if (now.equals(current.state)) {
            return;
        }
        try {
            Pair next = read(now, current.number + 1);
            previous = current;
            current = next;
            problem = "";
            LOG.info("took the new certificate in {}", certificateFile);
        } catch (IOException unusable) {
            if (!problem.equals(unusable.getMessage())) {
                problem = String.valueOf(unusable.getMessage());
                LOG.warn("kept the old certificate: {}", problem);
            }
        }
    }

    /// The alias of the newest pair; null if its key has none of the types.
    @Nullable String alias(String... keyTypes) {
        Pair pair = refreshed();
        String own = keyFamily(pair.privateKey.getAlgorithm());
        for (String wanted : keyTypes) {
            if (keyFamily(wanted).equals(own)) {
                return pair.alias;
            }
        }
        return null;
    }

    /// Java requests key types under several names: `EC`, `EC_EC`, `Ed25519`, `EdDSA`.
    private static String keyFamily(String keyType) {
        String name = keyType.toUpperCase(Locale.ROOT);
        if (name.startsWith("ED")) {
            return "ED";
        }
        return name.startsWith("EC") ? "EC" : name;
    }

    @Nullable Pair pair(String alias) {
        Pair latest = current;
        if (latest.alias.equals(alias)) {
            return latest;
        }
        Pair before = previous;
        return before.alias.equals(alias) ? before : null;
    }
}
