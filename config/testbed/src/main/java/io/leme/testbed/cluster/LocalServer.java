package io.leme.testbed.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// A member or a gateway in a process of its own. It keeps its addresses and its data across
/// restarts.
///
/// A fault *claims* the server while it keeps it from working. Only the holder of the claim starts
/// and stops it, and a claimed server need not serve.
public abstract class LocalServer {
    private final Path home;
    private final AtomicBoolean claimed = new AtomicBoolean();
    private volatile @Nullable ServerProcess process;
    private volatile boolean mayExit;

    /// @param home has the name of the server, whose log is `HOME.log`
    protected LocalServer(Path home) {
        this.home = home;
    }

    /// Prepares the next start, and returns its command.
    protected abstract List<String> command() throws IOException;

    /// Returns before the server is ready.
    public void start() throws IOException {
        mayExit = false;
        process = ServerProcess.start(command(), beside(".log"));
    }

    public String name() {
        return home.getFileName().toString();
    }

    /// A file in its directory.
    public Path file(String name) {
        return home.resolve(name);
    }

    /// A file that has the name of its directory, and a suffix.
    public Path beside(String suffix) {
        return Path.of(home + suffix);
    }

    /// The process of the latest start.
    public ServerProcess process() {
        return Objects.requireNonNull(process, "the server was never started");
    }

    public boolean isAlive() {
        return process != null && process().isAlive();
    }

    /// -1 before the first start.
    public long pid() {
        return process == null ? -1 : process().pid();
    }

    /// Ends the process with SIGKILL, if it runs, and waits until it has exited.
    public void kill() {
        if (process != null) {
            process().kill();
        }
    }

    public boolean tryClaim() {
        return claimed.compareAndSet(false, true);
    }

    public void release() {
        claimed.set(false);
    }

    public boolean isClaimed() {
        return claimed.get();
    }

    /// Allows the present process to end by itself, because its disk has failed.
    public void allowExit() {
        mayExit = true;
    }

    public boolean mayExit() {
        return mayExit;
    }

    @Override
    public String toString() {
        return name();
    }
}
