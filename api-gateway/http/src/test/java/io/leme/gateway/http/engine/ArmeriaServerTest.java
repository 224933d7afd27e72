package io.leme.gateway.http.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.tls.Identity;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.http.Reply;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.PkiDirectory;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509KeyManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArmeriaServerTest {
    @TempDir Path temporary;

    @Test
    void whoConnectsIsShownTheLatestCertificateAndAuthorities() throws Exception {
        TlsSettings before = settings("before");
        TlsSettings after = settings("after");
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var server =
                ArmeriaServer.start(
                        address,
                        before,
                        ServingSettings.STANDARD,
                        _ -> Reply.text(200, "fine"),
                        MemoryBudget.ofHeap(System::nanoTime),
                        KeyServing.NONE)) {
            assertThat(greeting(server.address())).isEqualTo(expected(before));

            server.updateTls(after);

            assertThat(greeting(server.address())).isEqualTo(expected(after));
        }
    }

    private TlsSettings settings(String name) {
        PkiDirectory keys =
                PkiDirectory.open(temporary.resolve(name), Clock.systemUTC(), new SecureRandom());
        Identity own =
                keys.identity("server", CertificateProfile.server(name, List.of("localhost")))
                        .read();
        Identity client =
                keys.identity("client", CertificateProfile.client(name + "-authority")).read();
        return new TlsSettings(
                List.of(own.certificate()), own.key(), List.of(client.certificate()), Map.of());
    }

    private static List<String> expected(TlsSettings tls) {
        return List.of(
                tls.clientAuthorities().getFirst().getSubjectX500Principal().getName(),
                tls.chain().getFirst().getSubjectX500Principal().getName());
    }

    /// The names of the authorities that a client is asked to have its certificate from, and that
    /// of the server.
    private static List<String> greeting(InetSocketAddress address)
            throws IOException, GeneralSecurityException {
        List<String> names = new ArrayList<>();
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                new KeyManager[] {new NoKeys(names)},
                InsecureTrustManagerFactory.INSTANCE.getTrustManagers(),
                null);
        try (var socket =
                (SSLSocket)
                        context.getSocketFactory()
                                .createSocket(address.getAddress(), address.getPort())) {
            socket.startHandshake();
            names.add(socket.getSession().getPeerPrincipal().getName());
        }
        return names;
    }

    /// Has no certificate, and notes whose it should be.
    private record NoKeys(List<String> names) implements X509KeyManager {
        @Override
        public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
            for (Principal issuer : issuers) {
                if (!names.contains(issuer.getName())) {
                    names.add(issuer.getName());
                }
            }
            return null;
        }

        @Override
        public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
            return null;
        }

        @Override
        public String[] getClientAliases(String type, Principal[] issuers) {
            return new String[0];
        }

        @Override
        public String[] getServerAliases(String type, Principal[] issuers) {
            return new String[0];
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return new X509Certificate[0];
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return null;
        }
    }
}
