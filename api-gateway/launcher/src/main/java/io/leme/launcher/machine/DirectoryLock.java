package io.leme.launcher.machine;

import io.leme.common.file.DurableFiles;
import io.leme.gateway.server.StartupException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/// Locks a data directory for one process. The operating system releases the lock when the process
/// ends, however it ends. The file remains and holds the process id of the last owner.
public final class DirectoryLock {
    private static final int MAX_PID_DIGITS = 20;

    private DirectoryLock() {}

    /// Creates the directory if it is missing. Closing the result releases the lock.
    ///
    /// @throws StartupException if another process holds the directory
    public static Closeable acquire(Path file) throws IOException {
        DurableFiles.createPrivate(file.resolveSibling(""));
        FileChannel channel =
                FileChannel.open(
                        file,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE);
        if (tryLock(channel) == null) {
            String holder = holder(channel);
            channel.close();
            throw new StartupException(
                    "%s is in use by process %s; stop that one, or choose another --data-dir"
                            .formatted(file.getParent(), holder));
        }
        channel.truncate(0);
        String pid = Long.toString(ProcessHandle.current().pid());
        channel.write(ByteBuffer.wrap(pid.getBytes(StandardCharsets.US_ASCII)), 0);
        return channel;
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            return null;
        }
    }

    private static String holder(FileChannel channel) throws IOException {
        ByteBuffer text = ByteBuffer.allocate(MAX_PID_DIGITS);
        channel.read(text, 0);
        return new String(text.array(), 0, text.position(), StandardCharsets.US_ASCII).strip();
    }
}
