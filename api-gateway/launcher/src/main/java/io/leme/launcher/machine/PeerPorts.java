package io.leme.launcher.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.IssuerCheck;
import io.leme.machinery.pki.PemFiles;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks the paths between peer ports before a member depends on them.
public final class PeerPorts {
    private static final Logger LOG = LoggerFactory.getLogger(PeerPorts.class);
    private static final int TIMEOUT_MILLIS = 3000;

    private PeerPorts() {}

    private interface Check {
        boolean passes(Socket socket) throws IOException, GeneralSecurityException;
    }

    /// Opens a port that sends a text on each connection, until the result is closed.
    static Closeable announce(String host, int port, String text) throws IOException {
        var server = new ServerSocket(port, 0, InetAddress.getByName(host));
        Thread.ofPlatform()
                .daemon()
                .name("peer-port-check")
                .start(() -> {
                    while (!server.isClosed()) {
                        try (Socket socket = server.accept()) {
                            socket.getOutputStream().write(text.getBytes(UTF_8));
                        } catch (IOException e) {
                            LOG.debug("A check of the peer port has ended", e);
                        }
                    }
                });
        return server;
    }

    /// Whether the URL leads to the port of [#announce], and not to another machine.
    static boolean announces(String url, String text) {
        byte[] expected = text.getBytes(UTF_8);
        return check(
                url,
                socket ->
                        Arrays.equals(
                                expected, socket.getInputStream().readNBytes(expected.length)));
    }

    /// Whether an interface of this machine has the URL's address.
    static boolean isLocal(String url) {
        try (var _ = new DatagramSocket(0, InetAddress.getByName(URI.create(url).getHost()))) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    public static boolean isOpen(String url) {
        return check(url, _ -> true);
    }

    /// Unlike [#isOpen], this is false for a forwarded port with no server behind it.
    static boolean speaksTls(String url) {
        return shows(url, _ -> true);
    }

    /// Whether the server at the URL has a certificate from one of the CAs in the file.
    static boolean isMember(String url, Path authorities) {
        List<X509Certificate> trusted = PemFiles.certificates(authorities);
        return shows(
                url,
                shown -> trusted.stream().anyMatch(each -> IssuerCheck.isSignedBy(shown, each)));
    }

    private static boolean shows(String url, Predicate<X509Certificate> test) {
        return check(
                url,
                socket -> {
                    var factory = ClientTls.trustingAll(Optional.empty()).getSocketFactory();
                    try (var tls =
                            (SSLSocket) factory.createSocket(socket, "", socket.getPort(), true)) {
                        tls.startHandshake();
                        return Stream.of(tls.getSession().getPeerCertificates())
                                .map(X509Certificate.class::cast)
                                .anyMatch(test);
                    }
                });
    }

    private static boolean check(String url, Check check) {
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            URI parsed = URI.create(url);
            socket.connect(
                    new InetSocketAddress(parsed.getHost(), parsed.getPort()), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return check.passes(socket);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            LOG.debug("{} does not answer", url, e);
            return false;
        }
    }
}
