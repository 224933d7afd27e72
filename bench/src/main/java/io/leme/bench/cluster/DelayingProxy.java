package io.leme.bench.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/// TCP proxy between two loopback ports that delays the bytes of each direction, as a long network
/// does: later bytes do not wait for earlier ones to arrive.
///
/// Each direction has a thread that reads and one that writes, because a parked thread wakes within
/// about 0.1 ms of its time, while the timeout of a selector is in whole milliseconds.
final class DelayingProxy implements AutoCloseable {
    private static final int CHUNK_BYTES = 64 << 10;

    /// For each direction, so at most 64 MB. The proxy does not read while that many wait.
    private static final int MAX_CHUNKS = 1024;

    private final ServerSocket listener;
    private volatile long delayNanos;

    /// Binds a free port.
    DelayingProxy() throws IOException {
        listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    }

    int port() {
        return listener.getLocalPort();
    }

    /// Sets the delay of one direction, for all bytes that are read from now on.
    void setDelay(Duration delay) {
        delayNanos = delay.toNanos();
    }

    /// Starts to accept connections.
    void forwardTo(int targetPort) {
        startThread(() -> {
            try {
                while (true) {
                    connect(listener.accept(), targetPort);
                }
            } catch (IOException closed) {
                close();
            }
        });
    }

    private void connect(Socket client, int targetPort) {
        try {
            client.setTcpNoDelay(true);
            Socket server = new Socket(InetAddress.getLoopbackAddress(), targetPort);
            server.setTcpNoDelay(true);
            forward(client, server);
            forward(server, client);
        } catch (IOException targetIsDown) {
            closeQuietly(client);
        }
    }

    private void forward(Socket from, Socket to) {
        BlockingQueue<Chunk> chunks = new LinkedBlockingQueue<>(MAX_CHUNKS);
        startThread(() -> {
            byte[] buffer = new byte[CHUNK_BYTES];
            int count;
            do {
                count = read(from, buffer);
                chunks.put(new Chunk(System.nanoTime() + delayNanos, Arrays.copyOf(buffer, count)));
            } while (count > 0);
        });
        startThread(() -> {
            for (Chunk chunk = takeWhenDue(chunks); !chunk.isEnd(); chunk = takeWhenDue(chunks)) {
                write(to, chunk);
            }
            closeQuietly(to);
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

    private static void startThread(Task task) {
        Thread.ofPlatform()
                .name("bench-proxy")
                .daemon()
                .start(() -> {
                    try {
                        task.run();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    /// Stops accepting. An open connection ends when one of its sides does.
    @Override
    public void close() {
        closeQuietly(listener);
    }

    private interface Task {
        void run() throws InterruptedException;
    }

    /// The bytes of one read; none stand for the end of the connection.
    private static final class Chunk {
        private final long dueAt;
        private final byte[] bytes;

        Chunk(long dueAt, byte[] bytes) {
            this.dueAt = dueAt;
            this.bytes = bytes;
        }

        boolean isEnd() {
            return bytes.length == 0;
        }
    }
}
