package io.leme.launcher.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import com.sun.management.OperatingSystemMXBean;
import io.leme.common.lifecycle.Closer;
import io.leme.common.lifecycle.Waiting;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.codec.schema.KindSchemas;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/// Warms up the JIT compiler while the machine is idle, before clients send requests.
///
/// The JVM compiles only code that runs. So requests go to a second gateway in this process, which
/// has a store, keys and loopback ports of its own, and none of the real one's settings. They reach
/// no stored data, audit log, metric or webhook.
final class WarmUp implements AutoCloseable {
    /// The system property that the launcher sets where the warm-up pays.
    private static final String ENABLED = "leme.gateway.warmUp";

    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);
    private static final int ROUNDS = 10;
    private static final int PODS_IN_ROUND = 200;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

    private final Thread thread;

    /// Waits until the next step may run.
    @FunctionalInterface
    interface Gate {
        /// @return false to end the warm-up
        boolean await() throws InterruptedException;
    }

    @FunctionalInterface
    private interface Round {
        void send(int pods) throws IOException, InterruptedException;
    }

    private WarmUp(KindSchemas schemas, boolean workers) {
        thread =
                Thread.ofPlatform().daemon().name("warm-up").start(() -> attempt(schemas, workers));
    }

    /// Called when the gateway is ready.
    ///
    /// @param workers whether to include the controllers, the scheduler and the requests of
    ///   kubelets
    static void startIfEnabled(KindSchemas schemas, boolean workers, Closer closer) {
        if (Boolean.getBoolean(ENABLED)) {
            closer.add(new WarmUp(schemas, workers));
        }
    }

    private static void attempt(KindSchemas schemas, boolean workers) {
        try {
            int rounds = run(schemas, workers, new IdleMachine(), PODS_IN_ROUND);
            LOG.debug("The warm-up has ended after {} of {} rounds", rounds, ROUNDS);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException failure) {
            LOG.info(
                    "The warm-up has ended early, so the first requests may be slower: {}",
                    failure.toString());
        }
    }

    /// @return the number of rounds that were sent
    static int run(KindSchemas schemas, boolean workers, Gate gate, int podsInRound)
            throws IOException, InterruptedException {
        if (!gate.await()) {
            return 0;
        }
        try (var _ = QuietThreads.fromHere();
                var closer = new Closer()) {
            Round round = startServers(schemas, workers, closer);
            int rounds = 0;
            for (; rounds < ROUNDS && gate.await(); rounds++) {
                round.send(podsInRound);
            }
            return rounds;
        }
    }

    private static Round startServers(KindSchemas schemas, boolean workers, Closer closer)
            throws IOException, InterruptedException {
        var flags = List.of("--workers=" + workers, "--bind-address=127.0.0.1", "--console=false");
        var cluster = ScratchCluster.start(UpSettings.commandLine(flags), schemas, closer);
        WarmUpClient admin = cluster.administrator();
        if (workers) {
            return new WarmUpRollouts(admin, cluster.client(WarmUpRollouts.KUBELET))::round;
        }
        var keys = new WarmUpKeys(cluster, admin, closer);
        var pods = new WarmUpPods(admin);
        // Pods come first, which gives the gateway time to see the binding of the keys' user.
        return count -> {
            pods.round(count);
            keys.round(count);
        };
    }

    @Override
    public void close() {
        thread.interrupt();
        Waiting.unlessInterrupted(() -> thread.join(CLOSE_TIMEOUT));
    }

    /// A light load of clients leaves a large machine idle, but would have to wait for the rounds.
    ///
    /// @param machineLoad the busy part of all processors; negative while it is unknown
    /// @param ownLoad the part of one processor that this process uses
    static boolean isIdle(double machineLoad, double ownLoad) {
        return machineLoad >= 0 && machineLoad < 0.25 && ownLoad < 0.08;
    }

    /// Lets the [WarmUp] go on while the processors are idle and the heap has room.
    private static final class IdleMachine implements WarmUp.Gate {
        /// A server that runs for one short test is not warmed up.
        private static final Duration FIRST_DELAY = Duration.ofSeconds(20);

        private static final Duration PERIOD = Duration.ofSeconds(1);

        /// The warm-up is given up on a machine that stays busy for this many periods.
        private static final int MAX_PERIODS = 120;

        private int periods;

        @Override
        public boolean await() throws InterruptedException {
            if (periods == 0) {
                Thread.sleep(FIRST_DELAY);
            }

            Runtime heap = Runtime.getRuntime();
            var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
            // A reading covers the time since the previous one, so the first is about the past.
            var _ = system.getCpuLoad();
            while (periods++ < MAX_PERIODS) {
                long usedNanos = system.getProcessCpuTime();
                Thread.sleep(PERIOD);
                usedNanos = system.getProcessCpuTime() - usedNanos;
                if (isIdle(system.getCpuLoad(), (double) usedNanos / PERIOD.toNanos())) {
                    return heap.totalMemory() - heap.freeMemory() < heap.maxMemory() / 3;
                }
            }
            return false;
        }
    }

    /// Drops what a thread, and the threads that it starts, log below the level of warnings.
    private static final class QuietThreads extends TurboFilter implements AutoCloseable {
        private static final InheritableThreadLocal<@Nullable QuietThreads> CURRENT =
                new InheritableThreadLocal<>();

        private final LoggerContext logs = (LoggerContext) LoggerFactory.getILoggerFactory();

        private QuietThreads() {}

        /// Holds until the calling thread closes the result.
        static QuietThreads fromHere() {
            var filter = new QuietThreads();
            CURRENT.set(filter);
            filter.logs.addTurboFilter(filter);
            return filter;
        }

        @Override
        public FilterReply decide(
                Marker marker,
                ch.qos.logback.classic.Logger logger,
                Level level,
                String format,
                Object[] values,
                Throwable cause) {
            return !level.isGreaterOrEqual(Level.WARN) && equals(CURRENT.get())
                    ? FilterReply.DENY
                    : FilterReply.NEUTRAL;
        }

        @Override
        public void close() {
            logs.getTurboFilterList().remove(this);
            CURRENT.remove();
        }
    }
}
