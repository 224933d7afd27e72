package io.leme.simulation.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens the listening sockets of the proxy, and closes those that are left at its end.
///
/// Threads: any.
final class LoopbackListeners implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LoopbackListeners.class);
    private static final int MAX_LISTENERS = 4096;
    private static final int BACKLOG = 512;
    private static final Duration AFTER_FAILURE = Duration.ofMillis(100);

    /// With the threads that accept.
    private final Map<ServerSocket, Thread> open = new HashMap<>();

    private boolean closed;

    /// Whether the loopback interface has an address. Linux has all of 127.0.0.0/8, macOS only one.
    static boolean exists(InetAddress address) {
        try (var probe = new Socket()) {
            probe.bind(new InetSocketAddress(address, 0));
            return true;
        } catch (IOException absent) {
            return false;
        }
    }

    /// @param handler takes each connection, and must not block
    synchronized ServerSocket open(InetSocketAddress address, Consumer<Socket> handler)
            throws IOException {
        if (!address.getAddress().isLoopbackAddress()) {
            throw new IllegalArgumentException("not a loopback address: " + address);
        }
        if (closed) {
            throw new IOException("The proxy has stopped");
        }
        if (open.size() >= MAX_LISTENERS) {
            throw new IOException("The proxy has " + MAX_LISTENERS + " listeners");
        }
        var socket = new ServerSocket(address.getPort(), BACKLOG, address.getAddress());
        open.put(
                socket,
                Thread.ofVirtual().name("proxy-listener").start(() -> accept(socket, handler)));
        return socket;
    }

    private static void accept(ServerSocket socket, Consumer<Socket> handler) {
        while (!socket.isClosed()) {
            try {
                handler.accept(socket.accept());
            } catch (IOException failure) {
                if (!socket.isClosed()) {
                    // Such as a lack of file descriptors, which may pass.
                    LOG.debug("Can't accept at {}: {}", socket, failure.toString());
                    LockSupport.parkNanos(AFTER_FAILURE.toNanos());
                }
            }
        }
    }

    /// Returns when the port is free, which it is only after the thread that accepts has ended.
    synchronized void close(ServerSocket socket) {
        Thread acceptor = open.remove(socket);
        try {
            socket.close();
            if (acceptor != null) {
                acceptor.join();
            }
        } catch (IOException failure) {
            LOG.warn("Can't close {}: {}", socket, failure.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        List.copyOf(open.keySet()).forEach(this::close);
    }
}
