package io.leme.testbed.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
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
        if (reservation == null) {
            reservation = reserveBlock();
        }
        int block = reservation.getLocalPort();
        for (int attempt = 1; attempt < BLOCK_SIZE; attempt++) {
            offset = offset % (BLOCK_SIZE - 1) + 1;
            try (ServerSocket probe = listen(block + offset)) {
                return probe.getLocalPort();
            } catch (IOException _) {
                // In use: try the next.
            }
        }
        throw noFreePort(block, block + BLOCK_SIZE);
    }

    public static List<Integer> next(int count) {
        return Stream.generate(() -> next()).limit(count).toList();
    }

    private static ServerSocket reserveBlock() {
        for (int block = FIRST_PORT; block < END_PORT; block += BLOCK_SIZE) {
            try {
                return listen(block);
            } catch (IOException _) {
                // Another process has this block.
            }
        }
        throw noFreePort(FIRST_PORT, END_PORT);
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }

    private static IllegalStateException noFreePort(int from, int end) {
        return new IllegalStateException("no free port from %d to %d".formatted(from, end - 1));
    }

    public static URI url(String scheme, int port) {
        return URI.create(scheme + "://127.0.0.1:" + port);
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
