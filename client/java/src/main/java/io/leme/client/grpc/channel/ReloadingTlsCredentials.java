package io.leme.client.grpc.channel;

import io.grpc.ChannelCredentials;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.leme.client.config.TlsMaterial;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// TLS credentials from PEM files, which are checked for changes every second. While files are
/// unusable, or a key does not belong to its certificate, the previous credentials stay in use.
final class ReloadingTlsCredentials implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadingTlsCredentials.class);

    private final List<Runnable> identityListeners = new CopyOnWriteArrayList<>();
    private final SslContextBuilder builder = GrpcSslContexts.forClient();
    private volatile SslContext context;
    private final List<Future<?>> reloadTasks = new ArrayList<>();

    private interface Loader {
        void load() throws IOException, GeneralSecurityException;
    }

    ReloadingTlsCredentials(TlsMaterial material, ScheduledExecutorService timer)
            throws IOException, GeneralSecurityException {

        List<WatchedFiles> watched = new ArrayList<>();
        Path authorities = material.certificateAuthorities();
        if (authorities != null) {
            watched.add(new WatchedFiles(() -> replaceAuthorities(authorities), authorities));
            builder.trustManager(firstCertificates(authorities));
        } else if (material.trustManager() != null) {
            builder.trustManager(material.trustManager());
        }
        Path chain = material.certificateChain();
        Path key = material.privateKey();
        if (chain != null && key != null) {
            watched.add(new WatchedFiles(() -> replaceIdentity(chain, key), chain, key));
            setIdentity(firstCertificates(chain), new PemContent(key).privateKey());
        }
        context = builder.build();
        for (WatchedFiles each : watched) {
            reloadTasks.add(timer.scheduleWithFixedDelay(each::check, 1, 1, TimeUnit.SECONDS));
        }
    }

    ChannelCredentials credentials() {
        return NettySslContextChannelCredentials.create(new CurrentContext());
    }

    /// @param listener runs on the timer's thread
    void onNewIdentity(Runnable listener) {
        identityListeners.add(listener);
    }

    /// Skips an incomplete block, as Go does.
    private static X509Certificate[] firstCertificates(Path file) throws IOException {
        var content = new PemContent(file);
        content.incompleteBlock().ifPresent(problem -> LOG.warn("{}, which is skipped", problem));
        return content.certificates();
    }

    /// Refuses an incomplete block, because the file may be half written.
    private static X509Certificate[] changedCertificates(Path file) throws IOException {
        var content = new PemContent(file);
        Optional<String> problem = content.incompleteBlock();
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
        return content.certificates();
    }

    private void replaceAuthorities(Path file) throws IOException {
        context = builder.trustManager(changedCertificates(file)).build();
    }

    /// This key manager shows the certificate whichever CAs the server names.
    private void setIdentity(X509Certificate[] chain, PrivateKey key) {
        var manager = new AdvancedTlsX509KeyManager();
        manager.updateIdentityCredentials(chain, key);
        builder.keyManager(manager);
    }

    private void replaceIdentity(Path chainFile, Path keyFile)
            throws IOException, GeneralSecurityException {
        X509Certificate[] chain = changedCertificates(chainFile);
        PrivateKey key = new PemContent(keyFile).privateKey();
        if (!isPair(chain[0].getPublicKey(), key)) {
            throw new IOException(keyFile + " does not belong to " + chainFile);
        }
        setIdentity(chain, key);
        context = builder.build();
        identityListeners.forEach(Runnable::run);
    }

    private static boolean isPair(PublicKey certified, PrivateKey key)
            throws GeneralSecurityException {
        if (key instanceof RSAKey secret) {
            return certified instanceof RSAKey open
                    && open.getModulus().equals(secret.getModulus());
        }
        Signature signature =
                Signature.getInstance(
                        key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : key.getAlgorithm());
        signature.initSign(key);
        signature.update((byte) 1);
        byte[] signed = signature.sign();
        signature.initVerify(certified);
        signature.update((byte) 1);
        return signature.verify(signed);
    }

    @Override
    public void close() {
        reloadTasks.forEach(task -> task.cancel(false));
    }

    /// Each change makes a new context, because the old one would resume its sessions, which keep
    /// the certificates of their first handshake.
    private final class CurrentContext extends SslContext {
        @Override
        public boolean isClient() {
            return true;
        }

        @Override
        public List<String> cipherSuites() {
            return context.cipherSuites();
        }

        @Override
        @SuppressWarnings("deprecation") // Abstract, and gRPC calls it.
        public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
            return context.applicationProtocolNegotiator();
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator allocator) {
            return context.newEngine(allocator);
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
            return context.newEngine(allocator, host, port);
        }

        @Override
        public SSLSessionContext sessionContext() {
            return context.sessionContext();
        }
    }

    /// Loads files when their content has changed.
    private static final class WatchedFiles {
        private final Loader loader;
        private final List<Path> files;
        private List<ByteBuffer> loaded;
        private String lastError = "";

        WatchedFiles(Loader loader, Path... files) throws IOException {
            this.loader = loader;
            this.files = List.of(files);
            this.loaded = contents();
        }

        void check() {
            try {
                List<ByteBuffer> now = contents();
                if (!now.equals(loaded)) {
                    loader.load();
                    loaded = now;
                }
                lastError = "";
            } catch (IOException | GeneralSecurityException unusable) {
                if (!lastError.equals(unusable.toString())) {
                    lastError = unusable.toString();
                    LOG.warn("Keeping the previous TLS credentials: {}", lastError);
                }
            }
        }

        /// Leaves out pipes, which can be read only once.
        private List<ByteBuffer> contents() throws IOException {
            List<ByteBuffer> contents = new ArrayList<>();
            for (Path file : files) {
                if (Files.isRegularFile(file)) {
                    contents.add(ByteBuffer.wrap(Files.readAllBytes(file)));
                }
            }
            return contents;
        }
    }
}
