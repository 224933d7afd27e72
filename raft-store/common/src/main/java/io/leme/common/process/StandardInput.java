package io.leme.common.process;

import java.io.IOException;
import java.io.OutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ends this process when its standard input ends. If that is a pipe from the process that started
/// this one, it ends when that process closes it or dies, even by SIGKILL.
public final class StandardInput {
    private static final Logger LOG = LoggerFactory.getLogger(StandardInput.class);

    private StandardInput() {}

    /// Has to be called when the start is complete, because the end of the process closes what was
    /// started. An input that has ended before is noticed at once.
    public static void exitAtItsEnd() {
        Thread.ofPlatform().daemon().name("standard-input").start(StandardInput::awaitEnd);
    }

    private static void awaitEnd() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            LOG.debug("standard input can't be read, treating it as closed", e);
        }
        System.exit(0);
    }
}
