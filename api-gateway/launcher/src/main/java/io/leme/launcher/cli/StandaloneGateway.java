package io.leme.launcher.cli;

import io.leme.common.lifecycle.Closer;
import io.leme.common.process.SystemdNotifier;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.server.AdvertisedAddress;
import io.leme.gateway.server.GatewayServer;
import io.leme.launcher.flag.GatewaySettings;
import io.leme.launcher.machine.PortCheck;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Starts the gateway without a store. Keys and certificates that were not configured are
/// generated, with a kubeconfig for the operator.
public record StandaloneGateway(PrintStream out, PrintStream progressTo) {

    public void start(GatewaySettings settings) throws IOException, InterruptedException {
        SystemdNotifier systemd = SystemdNotifier.ofProcess();
        var closer = new Closer();
        ShutdownHook.register(closer, settings.serving().shutdown().longest());
        try {
            var schemas = CompletableFuture.supplyAsync(GatewayServer::schemas);
            NamedFiles.check(settings);
            GatewayCredentials credentials = credentials(settings, closer, systemd);
            GatewayServer server =
                    GatewayServer.open(settings(settings, credentials), schemas.join());
            closer.add(server);
            String address = AdvertisedAddress.url(settings.host(), server.address().getPort());
            PeriodicTask.Task renewal = () -> credentials.renew(address);
            closer.add(KeyRenewal.start(renewal));
            systemd.status("reading from the store");
            server.serve();
            // Scripts take a new kubeconfig as the sign that requests are served.
            renewal.run();

            out.println("Leme's gateway is ready at " + address);
            credentials
                    .kubeconfig()
                    .ifPresent(file ->
                            out.println(
                                    "  export KUBECONFIG=" + EnvCommand.quoted(file.toString())));
            out.flush();
            systemd.ready("serving at " + address);
            WarmUp.startIfEnabled(schemas.join(), /* workers= */ false, closer);
        } catch (IOException | InterruptedException | RuntimeException e) {
            closer.close();
            throw e;
        }
    }

    /// Checks the port before any file is created.
    private GatewayCredentials credentials(
            GatewaySettings settings, Closer closer, SystemdNotifier systemd) throws IOException {
        try (var _ = new StartupProgress(progressTo, systemd, "making keys")) {
            int port = settings.serving().connections().sharePort() ? 0 : settings.port();
            PortCheck.require(settings.host(), Map.of("--secure-port", port));
            return GatewayCredentials.prepare(settings, closer);
        }
    }

    static ServerSettings settings(GatewaySettings settings, GatewayCredentials credentials) {
        return new ServerSettings(
                new InetSocketAddress(settings.host(), settings.port()),
                settings.store(),
                credentials.identity(),
                credentials.trust(),
                settings.controllers(),
                settings.api(),
                settings.kubelets(),
                settings.storage(),
                settings.serving(),
                settings.audit());
    }
}
