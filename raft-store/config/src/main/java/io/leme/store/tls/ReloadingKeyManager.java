package io.leme.store.tls;

import io.leme.store.tls.ReloadingKeyPair.Pair;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// Shows certificates that are read again when their files change ([ReloadingKeyPair]).
public final class ReloadingKeyManager extends X509ExtendedKeyManager {
    private final ReloadingKeyPair server;
    private final ReloadingKeyPair client;

    /// Shows the same certificate as a server and as a client.
    ///
    /// @throws IOException when the files have no usable pair
    public ReloadingKeyManager(Path certificateFile, Path keyFile) throws IOException {
        this.server = new ReloadingKeyPair("", certificateFile, keyFile);
        this.client = server;
    }

    private ReloadingKeyManager(ReloadingKeyPair server, ReloadingKeyPair client) {
        this.server = server;
        this.client = client;
    }

    /// Shows another certificate as a client (etcd: `--peer-client-cert-file`).
    public ReloadingKeyManager withClientPair(Path certificateFile, Path keyFile)
            throws IOException {
        return new ReloadingKeyManager(
                server, new ReloadingKeyPair("client-", certificateFile, keyFile));
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
        return server.alias(keyType);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, SSLEngine engine) {
        return client.alias(keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(
            String keyType, Principal @Nullable [] issuers, Socket socket) {
        return server.alias(keyType);
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, Socket socket) {
        return client.alias(keyTypes);
    }

    @Override
    public String[] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return Stream.ofNullable(server.alias(keyType)).toArray(String[]::new);
    }

    @Override
    public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return Stream.ofNullable(client.alias(keyType)).toArray(String[]::new);
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        Pair pair = pair(alias);
        return pair == null ? null : pair.chain().toArray(new X509Certificate[0]);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        Pair pair = pair(alias);
        return pair == null ? null : pair.privateKey();
    }

    private @Nullable Pair pair(String alias) {
        Pair ofServer = server.pair(alias);
        return ofServer != null ? ofServer : client.pair(alias);
    }
}
