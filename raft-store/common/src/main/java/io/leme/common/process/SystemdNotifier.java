package io.leme.common.process;

import io.leme.common.lifecycle.Waiting;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports the state of this process to a service manager, as `sd_notify(3)` does. Without the
/// variable `NOTIFY_SOCKET` it does nothing, and neither starts a thread nor loads native code.
///
/// Threads: any. Messages are sent in order by a thread of its own, because sending may block. Its
/// queue holds the few messages of one start and one stop, and changes of the status.
public final class SystemdNotifier {
    private static final long STOP_WAIT_SECONDS = 2;
    private static final Logger LOG = LoggerFactory.getLogger(SystemdNotifier.class);

    private final String socket;

    /// Null without a socket.
    private final @Nullable ScheduledExecutorService sender;

    /// Used by the sender's thread alone.
    private boolean failureLogged;

    private String shownStatus = "";

    private volatile Supplier<Optional<String>> stall = Optional::empty;

    SystemdNotifier(Map<String, String> environment, long pid) {
        socket = environment.getOrDefault("NOTIFY_SOCKET", "");
        if (socket.isEmpty()) {
            sender = null;
            return;
        }
        sender =
                new ScheduledThreadPoolExecutor(
                        1,
                        Thread.ofPlatform().daemon().name("systemd-notifier").factory(),
                        new ThreadPoolExecutor.DiscardPolicy());
        OptionalLong timeoutMicros = watchdogMicros(environment, pid);
        if (timeoutMicros.isPresent()) {
            // Twice as often as sd_watchdog_enabled(3) recommends, so that a short stall, for which
            // one message is left out, does not end the process.
            long periodMicros = Math.ceilDiv(timeoutMicros.getAsLong(), 4);
            var _ =
                    sender.scheduleWithFixedDelay(
                            this::feedWatchdog, 0, periodMicros, TimeUnit.MICROSECONDS);
        }
    }

    /// Has to be called once, by the main class of a server. Reports `STOPPING=1` when the process
    /// begins to exit.
    public static SystemdNotifier ofProcess() {
        var notifier = new SystemdNotifier(System.getenv(), ProcessHandle.current().pid());
        if (notifier.sender != null) {
            StopSignals.onExit("systemd-stopping", notifier::stopping);
        }
        return notifier;
    }

    /// From now on the watchdog is fed only while `stall` is empty.
    ///
    /// @param stall names what hangs
    public void watch(Supplier<Optional<String>> stall) {
        this.stall = stall;
    }

    private void feedWatchdog() {
        stall.get()
                .ifPresentOrElse(
                        part -> LOG.warn("systemd's watchdog is not fed, because {} hangs", part),
                        () -> send("WATCHDOG=1"));
    }

    /// Sets the line that `systemctl status` shows.
    public synchronized void status(String status) {
        if (!status.equals(shownStatus)) {
            shownStatus = status;
            enqueue(statusLine(status));
        }
    }

    /// Reports that the start is complete, which units of `Type=notify` wait for.
    public synchronized void ready(String status) {
        shownStatus = status;
        enqueue("READY=1\n" + statusLine(status));
    }

    /// Sends the last message, and waits for it so that the process does not end before.
    void stopping() {
        if (sender == null) {
            return;
        }
        synchronized (this) {
            enqueue("STOPPING=1\n" + statusLine("stopping"));
            sender.shutdown();
        }
        Waiting.unlessInterrupted(
                () -> sender.awaitTermination(STOP_WAIT_SECONDS, TimeUnit.SECONDS));
    }

    private synchronized void enqueue(String message) {
        if (sender != null) {
            sender.execute(() -> send(message));
        }
    }

    /// As in etcd, a failure is logged and the server continues.
    private void send(String message) {
        try {
            UnixDatagrams.send(socket, message);
        } catch (IOException failure) {
            if (!failureLogged) {
                failureLogged = true;
                LOG.error("cannot notify NOTIFY_SOCKET={}: {}", socket, failure.getMessage());
            }
        }
    }

    private static String statusLine(String status) {
        return "STATUS=" + status.replace('\n', ' ');
    }

    /// Empty without a watchdog, and if it watches another process, such as a parent.
    static OptionalLong watchdogMicros(Map<String, String> environment, long pid) {
        String own = Long.toString(pid);
        String micros = environment.get("WATCHDOG_USEC");
        if (micros == null || !environment.getOrDefault("WATCHDOG_PID", own).equals(own)) {
            return OptionalLong.empty();
        }
        if (!micros.matches("[1-9][0-9]{0,17}")) {
            LOG.warn("WATCHDOG_USEC={} is ignored: it is not a positive number", micros);
            return OptionalLong.empty();
        }
        return OptionalLong.of(Long.parseLong(micros));
    }
}
