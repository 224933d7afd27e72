package io.leme.common.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// Presents an identity with its whole chain, whichever authorities the other side names, as etcd
/// and Kubernetes do. A key store of the JDK would refuse a chain that is not in order.
///
/// Threads: any. A handshake refers to an identity by an alias, so replacing the identity does not
/// affect handshakes in progress.
public class IdentityKeyManager extends X509ExtendedKeyManager {
    /// The current and the previous identity, as a server and as a client.
    private static final int MAX_ALIASES = 4;

    private final Supplier<Identity> server;
    private final Supplier<Identity> client;

    /// The least recently used is first. Guarded by this.
    private final SequencedMap<String, Identity> aliases = new LinkedHashMap<>();

    private long nextAlias;

    public IdentityKeyManager(Identity identity) {
        this(() -> identity, () -> identity);
    }

    /// The suppliers are called for each handshake.
    protected IdentityKeyManager(Supplier<Identity> server, Supplier<Identity> client) {
        this.server = server;
        this.client = client;
    }

    /// Null if the key has none of the types.
    private synchronized @Nullable String alias(Identity identity, String... keyTypes) {
        String own = keyFamily(identity.certificate().getPublicKey().getAlgorithm());
        if (Stream.of(keyTypes).noneMatch(each -> keyFamily(each).equals(own))) {
            return null;
        }
        String alias =
                aliases.keySet().stream()
                        .filter(each -> identity.equals(aliases.get(each)))
                        .findAny()
                        .orElseGet(() -> Long.toString(nextAlias++));
        aliases.putLast(alias, identity);
        if (aliases.size() > MAX_ALIASES) {
            aliases.pollFirstEntry();
        }
        return alias;
    }

    /// Java requests key types under several names: `EC`, `EC_EC`, `Ed25519`, `EdDSA`.
    protected static String keyFamily(String keyType) {
        String name = keyType.toUpperCase(Locale.ROOT);
        if (name.startsWith("ED")) {
            return "ED";
        }
        return name.startsWith("EC") ? "EC" : name;
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
        return alias(server.get(), keyType);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, SSLEngine engine) {
        return alias(client.get(), keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(
            String keyType, Principal @Nullable [] issuers, Socket socket) {
        return alias(server.get(), keyType);
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, Socket socket) {
        return alias(client.get(), keyTypes);
    }

    @Override
    public String[] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return Stream.ofNullable(alias(server.get(), keyType)).toArray(String[]::new);
    }

    @Override
    public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return Stream.ofNullable(alias(client.get(), keyType)).toArray(String[]::new);
    }

    @Override
    public synchronized X509Certificate @Nullable [] getCertificateChain(String alias) {
        Identity identity = aliases.get(alias);
        return identity == null ? null : identity.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public synchronized @Nullable PrivateKey getPrivateKey(String alias) {
        Identity identity = aliases.get(alias);
        return identity == null ? null : identity.key();
    }
}
