package io.leme.simulation.network;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// An address at which the port of a Service is reached. It does not listen while the port has no
/// backends, so that connections are refused.
///
/// Threads: one at a time.
final class Frontend {
    private final LoopbackListeners listeners;
    private final Consumer<Socket> handler;
    private final boolean movable;
    private InetSocketAddress address;
    private @Nullable ServerSocket listener;

    /// Whether the last attempt to listen has succeeded.
    private boolean usable;

    /// @param movable whether any free port will do if that of the address is taken, or is 0
    Frontend(
            LoopbackListeners listeners,
            InetSocketAddress address,
            boolean movable,
            Consumer<Socket> handler) {
        this.listeners = listeners;
        this.address = address;
        this.movable = movable;
        this.handler = handler;
    }

    boolean satisfies(InetSocketAddress wanted) {
        return movable ? address.getAddress().equals(wanted.getAddress()) : address.equals(wanted);
    }

    /// Begins or ends to listen. The port is also tried before it is needed, so that it can be
    /// announced.
    ///
    /// @return the port
    int update(boolean listening) throws IOException {
        if (listener == null && (listening || !usable)) {
            usable = false;
            listener = open();
            address = new InetSocketAddress(address.getAddress(), listener.getLocalPort());
            usable = true;
        }
        if (!listening) {
            close();
        }
        return address.getPort();
    }

    private ServerSocket open() throws IOException {
        try {
            return listeners.open(address, handler);
        } catch (IOException taken) {
            if (!movable) {
                throw taken;
            }
            return listeners.open(new InetSocketAddress(address.getAddress(), 0), handler);
        }
    }

    void close() {
        if (listener != null) {
            listeners.close(listener);
            listener = null;
        }
    }
}
