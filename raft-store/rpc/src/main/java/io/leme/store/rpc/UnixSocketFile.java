package io.leme.store.rpc;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/// Prepares the path of a Unix domain socket. Netty creates that file when it binds the socket, and
/// deletes it when it closes the socket.
final class UnixSocketFile {
    /// The limit of the JDK on Linux.
    private static final int MAX_PATH_BYTES = 106;

    private static final int FILE_TYPE_MASK = 0xF000;
    private static final int SOCKET_TYPE = 0xC000;
    private static final int PERMISSIONS = 0x1FF;

    private UnixSocketFile() {}

    /// Deletes a socket that a killed process has left. etcd deletes whatever is at the path, also
    /// a file with data, or the socket of a server that then can't be reached any more.
    ///
    /// @throws IOException when no socket can be created at the path
    static void prepare(Path path) throws IOException {
        int bytes = path.toString().getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_PATH_BYTES) {
            throw new IOException(
                    "the path has %d bytes, and that of a socket may have %d"
                            .formatted(bytes, MAX_PATH_BYTES));
        }
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        int mode = (int) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS);
        if ((mode & FILE_TYPE_MASK) != SOCKET_TYPE) {
            throw new IOException("the file exists and is not a socket");
        }
        if (isInUse(path)) {
            throw new IOException("another process listens on this socket");
        }
        Files.deleteIfExists(path);
    }

    /// Gives a socket the mode that the caller's umask allows, which decides who may connect. The
    /// script `leme` passes that umask on, because it sets a stricter one for the data.
    static void applyCallersUmask(Path path) throws IOException {
        String umask = System.getProperty("leme.umask");
        if (umask != null) {
            Files.setAttribute(path, "unix:mode", PERMISSIONS & ~Integer.parseInt(umask, 8));
        }
    }

    private static boolean isInUse(Path path) throws IOException {
        try (SocketChannel probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            // A blocking call would wait for a server that accepts no connections.
            probe.configureBlocking(false);
            probe.connect(UnixDomainSocketAddress.of(path));
            return true;
        } catch (ConnectException refused) {
            return false;
        }
    }
}
