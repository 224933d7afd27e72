package io.leme.testbed.cluster;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Loopback ports for servers that start later, or start again.
///
/// They are below the range from which the kernel takes the ports of outgoing connections, because
/// one of those may take a port while its server is down. Each process uses a block of its own,
/// which it reserves by listening on the block's first port until it ends.
public final class ServerPorts {
    private static final int FIRST_PORT = 10_000;
    private static final int END_PORT = 30_000;
    private static final int BLOCK_SIZE = 500;
    private static final int CONNECT_MILLIS = 500;

    private static @Nullable ServerSocket reservation;
    private static int offset;

    private ServerPorts() {}

    /// A port on which nobody listens. It is given again only after all others of the block.
    public static synchronized int next() {
        try {
            if (reservation == null) {
                int blocks = (END_PORT - FIRST_PORT) / BLOCK_SIZE;
                reservation = listenOnFirstFree(blocks, i -> listen(FIRST_PORT + i * BLOCK_SIZE));
            }
            int block = reservation.getLocalPort();
            try (var probe = listenOnFirstFree(BLOCK_SIZE - 1, _ -> listen(block + nextOffset()))) {
                return probe.getLocalPort();
            }
        } catch (IOException e) {
            throw new IllegalStateException("no loopback port is available: " + e.getMessage(), e);
        }
    }

    public static List<Integer> next(int count) {
        return Stream.generate(() -> next()).limit(count).toList();
    }

    private static int nextOffset() {
        offset = offset % (BLOCK_SIZE - 1) + 1;
        return offset;
    }

    interface PortAttempt {
        ServerSocket listen(int number) throws IOException;
    }

    static ServerSocket listenOnFirstFree(int attempts, PortAttempt attempt) throws IOException {
        for (int number = 0; number < attempts; number++) {
            try {
                return attempt.listen(number);
            } catch (BindException _) {
                // In use: try the next.
            }
        }
        throw new BindException("all %d that were tried are in use".formatted(attempts));
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }

    public static URI url(String scheme, int port) {
        return URI.create(scheme + "://127.0.0.1:" + port);
    }

    public static String flag(String name, List<URI> urls) {
        return urls.stream().map(URI::toString).collect(Collectors.joining(",", name + "=", ""));
    }

    /// Whether a connection to the port of a URL succeeds.
    public static boolean acceptsConnections(URI url) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(url.getHost(), url.getPort()), CONNECT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
