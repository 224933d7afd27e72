package io.leme.store.ratis.log;

import io.leme.common.lifecycle.Closer;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the oldest segments open during a purge. Freeing a file takes milliseconds, and is done by
/// the thread that closes it last. That must not be the one that writes the log.
public final class PurgedFiles {
    private static final Logger LOG = LoggerFactory.getLogger(PurgedFiles.class);
    private static final int MAX_FILES = 64;

    private PurgedFiles() {}

    /// @return closes the files on a thread of its own
    public static Runnable hold(Path directory) {
        var files = new Closer();
        try {
            for (Segment segment : Segment.in(directory).stream().limit(MAX_FILES).toList()) {
                files.add("a purged segment", FileChannel.open(segment.file()));
            }
        } catch (IOException unopened) {
            LOG.debug("the purge frees some files itself", unopened);
        }
        return () -> Thread.ofPlatform().daemon().name("log-purge").start(files::close);
    }
}
