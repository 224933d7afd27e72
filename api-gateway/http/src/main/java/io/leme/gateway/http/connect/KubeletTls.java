package io.leme.gateway.http.connect;

import io.leme.common.file.ReloadedFile;
import io.leme.common.tls.Identity;
import io.leme.gateway.config.KubeletSettings;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// The TLS contexts for kubelets and for the targets of proxies. The files are read for each
/// connection, so that renewed certificates are used at once.
///
/// Threads: any.
final class KubeletTls implements Backends.Tls {
    /// Verified or not for kubelets, and one for proxies.
    private static final int MAX_CONTEXTS = 3;

    private final KubeletSettings settings;
    private final Consumer<String> bind;
    private final Map<Keys, SSLContext> contexts = new HashMap<>();
    private @Nullable ReloadedFile<Identity> identity;

    /// @param authorities empty to verify no server
    private record Keys(Optional<Identity> identity, Optional<List<X509Certificate>> authorities) {}

    /// @param bind gives a user the role for the API of kubelets
    KubeletTls(KubeletSettings settings, Consumer<String> bind) {
        this.bind = bind;
        this.settings = settings;
    }

    @Override
    public synchronized SSLContext forKubelets(boolean verified) throws IOException {
        settings.boundUser().ifPresent(bind);
        try {
            return context(
                    new Keys(
                            settings.identity().map(Supplier::get).map(this::latest),
                            settings.authority()
                                    .filter(_ -> verified)
                                    .map(PemFiles::certificates)));
        } catch (PkiException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public synchronized SSLContext forProxies() throws IOException {
        return context(new Keys(Optional.empty(), Optional.empty()));
    }

    private Identity latest(IdentityFiles files) {
        if (identity == null) {
            identity = files.reloaded();
        }
        return identity.latest();
    }

    private SSLContext context(Keys keys) throws IOException {
        SSLContext context = contexts.get(keys);
        if (context == null) {
            if (contexts.size() == MAX_CONTEXTS) {
                contexts.clear();
            }
            try {
                context = ClientTls.of(keys.authorities(), keys.identity());
            } catch (GeneralSecurityException e) {
                throw new IOException("the certificates for kubelets can't be used", e);
            }
            contexts.put(keys, context);
        }
        return context;
    }
}
