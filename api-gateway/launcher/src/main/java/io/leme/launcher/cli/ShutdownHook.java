package io.leme.launcher.cli;

import io.leme.common.lifecycle.Closer;
import io.leme.common.process.ShutdownTimeout;
import io.leme.common.process.StopSignals;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Closes everything that a command started when the process ends by SIGTERM or Ctrl-C.
final class ShutdownHook {
    private static final Logger LOG = LoggerFactory.getLogger(ShutdownHook.class);

    private ShutdownHook() {}

    /// @param wait the most that the closer is configured to wait for
    static void register(Closer closer, Duration wait) {
        StopSignals.onExit("stop", () -> close(closer, wait));
    }

    private static void close(Closer closer, Duration wait) {
        if (closer.isClosed()) {
            return;
        }
        ShutdownTimeout.start(wait);
        LOG.info("Stopping");
        closer.close();
        LOG.info("Stopped");
    }
}
