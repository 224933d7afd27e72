package io.leme.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/// Ports for servers that a test starts.
///
/// A port belongs to this JVM until it ends, so that a server can be stopped and started again on
/// it, and two JVMs of a user that run tests at the same time never choose the same one: each port
/// is a locked byte of a file in the temporary directory. All are below the range from which Linux
/// takes the ports of outgoing connections.
public final class FreePorts {
    private static final int MIN_PORT = 10_000;
    private static final int MAX_PORT = 17_999;
    private static final int MAX_ATTEMPTS = 10_000;
    private static final FileChannel LOCKS = openLocks();

    private FreePorts() {}

    /// One port.
    public static int take() {
        return take(1).get(0);
    }

    /// Several different ports.
    public static List<Integer> take(int count) {
        var ports = new ArrayList<Integer>();
        for (int attempt = 0; attempt < MAX_ATTEMPTS && ports.size() < count; attempt++) {
            int port = ThreadLocalRandom.current().nextInt(MIN_PORT, MAX_PORT + 1);
            if (isFree(port) && lock(port)) {
                ports.add(port);
            }
        }
        if (ports.size() < count) {
            throw new IllegalStateException("no free port in " + MIN_PORT + "-" + MAX_PORT);
        }
        return ports;
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }

    private static boolean lock(int port) {
        try {
            return LOCKS.tryLock(port, 1, false) != null;
        } catch (OverlappingFileLockException taken) {
            return false;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static FileChannel openLocks() {
        // One for each user, because nobody else may write to it.
        String name = "leme-test-ports-" + System.getProperty("user.name");
        Path file = Path.of(System.getProperty("java.io.tmpdir"), name);
        try {
            return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
