package io.leme.launcher.cli;

import io.leme.common.lifecycle.Closer;
import io.leme.gateway.outbound.DialOptions;
import io.leme.gateway.server.GatewayServer;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.store.StoreServer;
import io.leme.store.cli.MemoryDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Has the code of requests compiled while the machine is idle, before clients need it.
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

    private WarmUp(KindSchemas schemas) {
        thread = Thread.ofPlatform().daemon().name("warm-up").start(() -> attempt(schemas));
    }

    /// Called when the gateway is ready.
    static void startIfEnabled(KindSchemas schemas, Closer closer) {
        if (Boolean.getBoolean(ENABLED)) {
            closer.add(new WarmUp(schemas));
        }
    }

    private static void attempt(KindSchemas schemas) {
        try {
            int rounds = run(schemas, new IdleMachine(), PODS_IN_ROUND);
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
    static int run(KindSchemas schemas, Gate gate, int podsInRound)
            throws IOException, InterruptedException {
        if (!gate.await()) {
            return 0;
        }
        try (var _ = QuietThreads.fromHere();
                var closer = new Closer()) {
            WarmUpRequests requests = startServers(schemas, closer);
            int rounds = 0;
            for (; rounds < ROUNDS && gate.await(); rounds++) {
                requests.round(podsInRound);
            }
            return rounds;
        }
    }

    private static WarmUpRequests startServers(KindSchemas schemas, Closer closer)
            throws IOException, InterruptedException {
        UpSettings settings = settings(closer.add(MemoryDirectory.create()).data());
        PkiDirectory folder =
                PkiDirectory.open(settings.data().keys(), Clock.systemUTC(), new SecureRandom());
        UpCertificates keys = UpCertificates.prepare(folder, settings.host(), true);
        StoreServer store = closer.add(EmbeddedStore.startTemporary(settings, keys));
        FrontProxyKeys proxy = FrontProxyKeys.in(settings.data().keys());
        GatewayServer gateway =
                closer.add(
                        GatewayServer.open(
                                UpCommand.gateway(settings, folder, keys, proxy, store), schemas));
        gateway.serve();
        var admin =
                new DialOptions(
                        Optional.of(List.of(folder.authorityFiles().read().certificate())),
                        Optional.of(keys.admin().read()),
                        "",
                        Optional.empty(),
                        Optional.empty(),
                        true);
        return new WarmUpRequests(
                "https://" + settings.host() + ":" + gateway.address().getPort(),
                admin,
                new ProtobufWriter(schemas.builtIn()));
    }

    private static UpSettings settings(Path directory) {
        List<String> flags =
                List.of(
                        "--data-dir=" + directory,
                        "--gateway-port=0",
                        "--client-port=0",
                        "--peer-port=0",
                        "--console=false");
        return ((UpSettings.Request.Start) UpSettings.parse(flags)).settings();
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            var _ = thread.join(CLOSE_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
