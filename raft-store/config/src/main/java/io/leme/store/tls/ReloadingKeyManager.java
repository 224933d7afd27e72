package io.leme.store.tls;

import io.leme.common.file.ReloadedFile;
import io.leme.common.pem.PemFile;
import io.leme.common.pem.UnusablePemException;
import io.leme.common.tls.Identity;
import io.leme.common.tls.IdentityKeyManager;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/// Presents certificates that are reloaded when their files change. Each handshake checks the
/// files. Until they hold a matching pair, the old one stays in use.
public final class ReloadingKeyManager extends IdentityKeyManager {

    private final Supplier<Identity> server;

    /// Presents the same certificate as a server and as a client.
    ///
    /// @throws IOException when the files have no usable pair
    public ReloadingKeyManager(Path certificateFile, Path keyFile) throws IOException {
        this(reloaded(certificateFile, keyFile), Optional.empty());
    }

    private ReloadingKeyManager(Supplier<Identity> server, Optional<Supplier<Identity>> client) {
        super(server, client.orElse(server));
        this.server = server;
    }

    /// Presents another certificate as a client (etcd: `--peer-client-cert-file`).
    public ReloadingKeyManager withClientPair(Path certificateFile, Path keyFile)
            throws IOException {
        return new ReloadingKeyManager(server, Optional.of(reloaded(certificateFile, keyFile)));
    }

    private static Supplier<Identity> reloaded(Path certificateFile, Path keyFile)
            throws IOException {
        ReloadedFile<Identity> pair =
                ReloadedFile.of(
                        previous ->
                                previous.isEmpty()
                                        ? pair(new PemFile(certificateFile), new PemFile(keyFile))
                                        : completePair(certificateFile, keyFile),
                        certificateFile,
                        keyFile);
        return pair::latest;
    }

    static Identity completePair(Path certificateFile, Path keyFile) throws IOException {
        return pair(PemFile.complete(certificateFile), PemFile.complete(keyFile));
    }

    private static Identity pair(PemFile certificates, PemFile key) throws IOException {
        var read = new Identity(certificates.certificates(), key.privateKey());
        String family = keyFamily(read.certificate().getPublicKey().getAlgorithm());
        if (!family.equals(keyFamily(read.key().getAlgorithm())) || !read.isPair()) {
            throw new UnusablePemException(
                    key.name() + " is not the key of " + certificates.name());
        }
        return read;
    }
}
