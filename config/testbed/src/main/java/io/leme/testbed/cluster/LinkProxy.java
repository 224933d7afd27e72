package io.leme.testbed.cluster;

import io.leme.common.lifecycle.Waiting;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/// TCP proxy between two loopback ports that sends the bytes of each direction over a [Link]. As in
/// a long network, later bytes do not wait for earlier ones to arrive.
///
/// Each direction has a thread that reads and one that writes, because a parked thread wakes within
/// about 0.1 ms of its time, while the timeout of a selector is in whole milliseconds.
public final class LinkProxy implements AutoCloseable {
    private static final int CHUNK_BYTES = 64 << 10;

    /// For each direction, so at most 64 MB. The proxy does not read while that many wait.
    private static final int MAX_CHUNKS = 1024;

    private final ServerSocket listener;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final AtomicReference<Consumer<Socket>> connector = new AtomicReference<>();

    /// The links of the two directions of a connection.
    ///
    /// @param firewall stops both directions while it is cut
    public record Route(Link toServer, Link toClient, Link firewall) {
        public Route(Link toServer, Link toClient) {
            this(toServer, toClient, new Link());
        }
    }

    /// Binds a free port.
    public LinkProxy() throws IOException {
        this(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    public LinkProxy(InetSocketAddress address) throws IOException {
        listener = new ServerSocket(address.getPort(), 0, address.getAddress());
    }

    public int port() {
        return listener.getLocalPort();
    }

    /// Starts to accept connections, with one link for both directions of all of them.
    public void forwardTo(int targetPort, Link link) {
        forwardTo(targetPort, _ -> Optional.of(new Route(link, link)));
    }

    /// Starts to accept connections. A further call applies to the connections that follow it.
    ///
    /// @param routes by the port of the client; a connection without a route is closed
    public void forwardTo(int targetPort, IntFunction<Optional<Route>> routes) {
        if (connector.getAndSet(client -> connect(client, targetPort, routes)) != null) {
            return;
        }
        startThread(() -> {
            try {
                while (true) {
                    Socket client = listener.accept();
                    Objects.requireNonNull(connector.get()).accept(client);
                }
            } catch (IOException closed) {
                close();
            }
        });
    }

    private void connect(Socket client, int targetPort, IntFunction<Optional<Route>> routes) {
        Socket server = new Socket();
        try {
            server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), targetPort));
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            Route route = routes.apply(client.getPort()).orElseThrow(IOException::new);
            forward(client, server, route.toServer(), route.firewall());
            forward(server, client, route.toClient(), route.firewall());
        } catch (IOException unreachable) {
            closeQuietly(client);
            closeQuietly(server);
        }
    }

    /// Closes all open connections. The bytes on their way are lost.
    public void closeConnections() {
        sockets.forEach(LinkProxy::closeQuietly);
    }

    private void forward(Socket from, Socket to, Link link, Link firewall) {
        sockets.add(to);
        BlockingQueue<Chunk> chunks = new LinkedBlockingQueue<>(MAX_CHUNKS);
        startThread(() -> {
            byte[] buffer = new byte[CHUNK_BYTES];
            int count;
            do {
                count = read(from, buffer);
                chunks.put(
                        new Chunk(
                                System.nanoTime() + link.delayNanos(),
                                Arrays.copyOf(buffer, count)));
            } while (count > 0);
        });
        startThread(() -> {
            for (Chunk chunk = takeWhenDue(chunks); !chunk.isEnd(); chunk = takeWhenDue(chunks)) {
                firewall.awaitWhole();
                link.awaitWhole();
                LockSupport.parkNanos(link.reserve(chunk.bytes.length));
                write(to, chunk);
            }
            firewall.awaitWhole();
            link.awaitWhole();
            closeQuietly(to);
            sockets.remove(to);
        });
    }

    /// @return 0 if the connection has ended
    private static int read(Socket from, byte[] buffer) {
        try {
            return Math.max(0, from.getInputStream().read(buffer));
        } catch (IOException ended) {
            return 0;
        }
    }

    private static Chunk takeWhenDue(BlockingQueue<Chunk> chunks) throws InterruptedException {
        Chunk chunk = chunks.take();
        while (chunk.dueAt - System.nanoTime() > 0) {
            LockSupport.parkNanos(chunk.dueAt - System.nanoTime());
        }
        return chunk;
    }

    private static void write(Socket to, Chunk chunk) {
        try {
            to.getOutputStream().write(chunk.bytes);
        } catch (IOException _) {
            // The other direction ends the connection, after it has delivered its last bytes.
        }
    }

    private static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException _) {
            // The socket is released all the same.
        }
    }

    private static void startThread(Waiting.BlockingStep task) {
        Thread.ofPlatform()
                .name("bench-proxy")
                .daemon()
                .start(() -> Waiting.unlessInterrupted(task));
    }

    /// Stops accepting. An open connection ends when one of its sides does.
    @Override
    public void close() {
        closeQuietly(listener);
    }

    /// The bytes of one read; none stand for the end of the connection.
    @SuppressWarnings("ArrayRecordComponent")
    private record Chunk(long dueAt, byte[] bytes) {
        boolean isEnd() {
            return bytes.length == 0;
        }
    }
}
