package io.leme.simulation.network;

import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.clock.Timers;
import io.leme.machinery.meta.NamespacedName;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A connection of a client to a backend. It holds at most one buffer for each direction, so a side
/// that does not read stops the other.
///
/// Threads: one serves it; any may abort it.
final class ProxyConnection {
    private static final Logger LOG = LoggerFactory.getLogger(ProxyConnection.class);
    private static final int BUFFER_BYTES = 16 * 1024;
    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;

    private final Socket client;
    private final NamespacedName service;
    private final PodBackend backend;
    private final Timers clock;

    /// Connected only if the port is a program.
    private final Socket program = new Socket(Proxy.NO_PROXY);

    private volatile MonotonicTime lastRead;

    ProxyConnection(Socket client, NamespacedName service, PodBackend backend, Timers clock) {
        this.client = client;
        this.service = service;
        this.backend = backend;
        this.clock = clock;
        this.lastRead = clock.now();
    }

    NamespacedName service() {
        return service;
    }

    PodBackend backend() {
        return backend;
    }

    /// When either side has last been read from, in wall time.
    MonotonicTime lastRead() {
        return lastRead;
    }

    /// Returns when the connection has ended, and is closed.
    void serve(KubeObject pod, PodServers servers) {
        try {
            client.setTcpNoDelay(true);
            Optional<InetSocketAddress> address = servers.program(pod, backend.port());
            if (address.isPresent()) {
                relay(address.get());
            } else {
                servers.answer(pod, backend.port(), input(client), client.getOutputStream());
            }
            client.close();
            program.close();
        } catch (IOException | InterruptedException ended) {
            LOG.debug("A connection to the Service {} has failed: {}", service, ended.toString());
        } finally {
            abort();
        }
    }

    private void relay(InetSocketAddress address) throws IOException, InterruptedException {
        program.setTcpNoDelay(true);
        program.connect(address, CONNECT_TIMEOUT_MILLIS);
        Thread replies =
                Thread.ofVirtual().name("proxy-replies").start(() -> copy(program, client));
        copy(client, program);
        replies.join();
    }

    /// Passes on bytes and their end. The other direction goes on, unless the sender has failed.
    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            InputStream in = input(from);
            int count;
            do {
                count = in.read(buffer);
            } while (send(to, buffer, count));
        } catch (IOException reset) {
            abort();
        }
    }

    /// A receiver that has failed may have replied before, so that is left to its own direction.
    ///
    /// @param count negative at the end of the stream
    /// @return whether more can follow
    private static boolean send(Socket to, byte[] buffer, int count) {
        try {
            if (count < 0) {
                to.shutdownOutput();
                return false;
            }
            to.getOutputStream().write(buffer, 0, count);
            return true;
        } catch (IOException gone) {
            return false;
        }
    }

    private InputStream input(Socket socket) throws IOException {
        return new FilterInputStream(socket.getInputStream()) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                lastRead = clock.now();
                return count;
            }
        };
    }

    void abort() {
        reset(client);
        reset(program);
    }

    /// Closes a socket so that its peer sees a failure, and not the end of the stream.
    static void reset(Socket socket) {
        try (socket) {
            if (socket.isConnected() && !socket.isClosed()) {
                socket.setSoLinger(true, 0);
            }
        } catch (IOException closed) {
            LOG.debug("A socket was closed already: {}", closed.toString());
        }
    }
}
