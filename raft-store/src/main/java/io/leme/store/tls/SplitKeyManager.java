package io.leme.store.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// Shows one certificate as a server and another one as a client (etcd: `--peer-client-cert-file`).
/// The aliases of the client's have a prefix.
public final class SplitKeyManager extends X509ExtendedKeyManager {
    private static final String CLIENT = "client-";

    private final ReloadingKeyManager server;
    private final ReloadingKeyManager client;

    public SplitKeyManager(ReloadingKeyManager server, ReloadingKeyManager client) {
        this.server = server;
        this.client = client;
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
        return server.chooseEngineServerAlias(keyType, issuers, engine);
    }

    @Override
    public @Nullable String chooseServerAlias(
            String keyType, Principal @Nullable [] issuers, Socket socket) {
        return server.chooseServerAlias(keyType, issuers, socket);
    }

    @Override
    public String[] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return server.getServerAliases(keyType, issuers);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, SSLEngine engine) {
        return prefixed(client.chooseEngineClientAlias(keyTypes, issuers, engine));
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, Socket socket) {
        return prefixed(client.chooseClientAlias(keyTypes, issuers, socket));
    }

    @Override
    public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return Stream.of(client.getClientAliases(keyType, issuers))
                .map(CLIENT::concat)
                .toArray(String[]::new);
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        return alias.startsWith(CLIENT)
                ? client.getCertificateChain(alias.substring(CLIENT.length()))
                : server.getCertificateChain(alias);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        return alias.startsWith(CLIENT)
                ? client.getPrivateKey(alias.substring(CLIENT.length()))
                : server.getPrivateKey(alias);
    }

    private static @Nullable String prefixed(@Nullable String alias) {
        return alias == null ? null : CLIENT + alias;
    }
}
