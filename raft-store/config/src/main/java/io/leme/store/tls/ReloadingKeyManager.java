package io.leme.store.tls;

import io.leme.common.pem.PemFile;
import io.leme.common.pem.UnusablePemException;
import io.leme.common.tls.Identity;
import io.leme.common.tls.IdentityKeyManager;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Presents certificates that are reloaded when their files change. Each handshake checks the
/// files. Until they hold a matching pair, the old one stays in use and each handshake tries again,
/// because the cause may not show in the attributes that are compared, as with permissions.
public final class ReloadingKeyManager extends IdentityKeyManager {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadingKeyManager.class);

    private final PairFiles server;

    /// Presents the same certificate as a server and as a client.
    ///
    /// @throws IOException when the files have no usable pair
    public ReloadingKeyManager(Path certificateFile, Path keyFile) throws IOException {
        this(new PairFiles(certificateFile, keyFile), Optional.empty());
    }

    private ReloadingKeyManager(PairFiles server, Optional<PairFiles> client) {
        super(server, client.orElse(server));
        this.server = server;
    }

    /// Presents another certificate as a client (etcd: `--peer-client-cert-file`).
    public ReloadingKeyManager withClientPair(Path certificateFile, Path keyFile)
            throws IOException {
        return new ReloadingKeyManager(
                server, Optional.of(new PairFiles(certificateFile, keyFile)));
    }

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

    private static final class PairFiles implements Supplier<Identity> {
        private final Path certificateFile;
        private final Path keyFile;
        private volatile List<Stamp> stamps;
        private volatile Identity current;

        /// Why the files were refused last, so that it is logged once.
        private String problem = "";

        PairFiles(Path certificateFile, Path keyFile) throws IOException {
            this.certificateFile = certificateFile;
            this.keyFile = keyFile;
            this.stamps = List.of(Stamp.of(certificateFile), Stamp.of(keyFile));
            this.current = read();
        }

        private Identity read() throws IOException {
            var read =
                    new Identity(
                            new PemFile(certificateFile).certificates(),
                            new PemFile(keyFile).privateKey());
            String family = keyFamily(read.certificate().getPublicKey().getAlgorithm());
            if (!family.equals(keyFamily(read.key().getAlgorithm())) || !read.isPair()) {
                throw new UnusablePemException(keyFile + " is not the key of " + certificateFile);
            }
            return read;
        }

        @Override
        public Identity get() {
            try {
                List<Stamp> now = List.of(Stamp.of(certificateFile), Stamp.of(keyFile));
                if (!now.equals(stamps)) {
                    refresh(now);
                }
            } catch (IOException gone) {
                LOG.debug("the files of a certificate are being replaced: {}", gone.toString());
            }
            return current;
        }

        private synchronized void refresh(List<Stamp> now) {
            if (now.equals(stamps)) {
                return;
            }
            try {
                current = read();
                stamps = now;
                problem = "";
                LOG.info("reloaded the certificate in {}", certificateFile);
            } catch (IOException unusable) {
                if (!problem.equals(unusable.getMessage())) {
                    problem = String.valueOf(unusable.getMessage());
                    LOG.warn("kept the old certificate: {}", problem);
                }
            }
        }
    }
}
