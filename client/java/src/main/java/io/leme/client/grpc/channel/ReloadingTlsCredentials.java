package io.leme.client.grpc.channel;

import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.grpc.util.AdvancedTlsX509TrustManager;
import io.leme.client.config.TlsMaterial;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// TLS credentials that are read from PEM files, and read again once a minute. While files are
/// unusable, the previous credentials stay in use.
record ReloadingTlsCredentials(ChannelCredentials credentials, List<Future<?>> reloadTasks)
        implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadingTlsCredentials.class);
    private static final long RELOAD_INTERVAL_MINUTES = 1;

    private interface Loader {
        void load() throws IOException, GeneralSecurityException;
    }

    static ReloadingTlsCredentials load(TlsMaterial material, ScheduledExecutorService timer)
            throws IOException, GeneralSecurityException {
        TlsChannelCredentials.Builder credentials = TlsChannelCredentials.newBuilder();
        List<Loader> loaders = new ArrayList<>();
        Path authorities = material.certificateAuthorities();
        if (authorities != null) {
            AdvancedTlsX509TrustManager trust = AdvancedTlsX509TrustManager.newBuilder().build();
            loaders.add(
                    () -> trust.updateTrustCredentials(new PemContent(authorities).certificates()));
            credentials.trustManager(trust);
        } else if (material.trustManager() != null) {
            credentials.trustManager(material.trustManager());
        }
        Path chain = material.certificateChain();
        Path key = material.privateKey();
        if (chain != null && key != null) {
            IdentityLoader identity = new IdentityLoader(chain, key);
            loaders.add(identity);
            credentials.keyManager(identity.keys);
        }
        for (Loader loader : loaders) {
            loader.load();
        }
        List<Future<?>> reloadTasks = new ArrayList<>();
        for (Loader loader : loaders) {
            reloadTasks.add(
                    timer.scheduleWithFixedDelay(
                            () -> reload(loader),
                            RELOAD_INTERVAL_MINUTES,
                            RELOAD_INTERVAL_MINUTES,
                            TimeUnit.MINUTES));
        }
        return new ReloadingTlsCredentials(credentials.build(), List.copyOf(reloadTasks));
    }

    private static void reload(Loader loader) {
        try {
            loader.load();
        } catch (IOException | GeneralSecurityException unusable) {
            LOG.warn("Keeping the previous TLS credentials: {}", unusable.toString());
        }
    }

    @Override
    public void close() {
        reloadTasks.forEach(task -> task.cancel(false));
    }

    /// Replaces the identity only when it has changed, because that can fail a running handshake.
    private static final class IdentityLoader implements Loader {
        private final AdvancedTlsX509KeyManager keys = new AdvancedTlsX509KeyManager();
        private final Path chainFile;
        private final Path keyFile;
        private X509Certificate[] chain = {};
        private @Nullable PrivateKey key;

        IdentityLoader(Path chainFile, Path keyFile) {
            this.chainFile = chainFile;
            this.keyFile = keyFile;
        }

        @Override
        public void load() throws IOException {
            X509Certificate[] newChain = new PemContent(chainFile).certificates();
            PrivateKey newKey = new PemContent(keyFile).privateKey();
            if (!Arrays.equals(newChain, chain) || !newKey.equals(key)) {
                keys.updateIdentityCredentials(newChain, newKey);
                chain = newChain;
                key = newKey;
            }
        }
    }
}
