package io.leme.launcher.cli;

import io.leme.common.lifecycle.Closer;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.server.GatewayServer;
import io.leme.launcher.flag.GatewaySettings;
import io.leme.launcher.process.RawClient;
import io.leme.launcher.process.SharedKeys;
import io.leme.launcher.process.TestGateway;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A gateway in this process that is configured by the flags of `leme gateway`.
public final class ConfiguredGateway implements AutoCloseable {
    private final Closer closer = new Closer();
    private final GatewaySettings settings;
    private final String url;
    private @Nullable RawClient client;

    /// @param folder its data directory; a later gateway with the same one has the same keys
    /// @param store endpoint of the store, such as that of a [TestStore]
    public ConfiguredGateway(Path folder, String store, String... flags) throws Exception {
        List<String> all =
                new ArrayList<>(
                        List.of(
                                // The flag takes no endpoint in this process.
                                "--etcd-servers="
                                        + (store.startsWith("in-process:")
                                                ? "http://127.0.0.1:1"
                                                : store),
                                "--data-dir=" + folder,
                                "--secure-port=0"));
        all.addAll(List.of(flags));
        settings = GatewaySettings.of(GatewaySettings.commandLine(all));
        try {
            NamedFiles.check(settings);
            SharedKeys.in(folder.resolve("pki"));
            GatewayCredentials credentials = GatewayCredentials.prepare(settings, closer);
            ServerSettings given = StandaloneGateway.settings(settings, credentials);
            if (store.startsWith("in-process:")) {
                given =
                        new ServerSettings(
                                given.listen(),
                                given.store().at(List.of(store)),
                                given.identity(),
                                given.trust(),
                                given.controllers(),
                                given.api(),
                                given.kubelets(),
                                given.storage(),
                                given.serving(),
                                given.audit());
            }
            GatewayServer server = closer.add(TestGateway.serve(given));
            url = "https://127.0.0.1:" + server.address().getPort();
            credentials.renew(url);
        } catch (IOException | RuntimeException e) {
            closer.close();
            throw e;
        }
    }

    public String url() {
        return url;
    }

    /// The kubeconfig of the administrator. There is none if flags name the server's certificate or
    /// the authority of clients.
    public Path kubeconfig() {
        return settings.dataDirectory().resolve("kubeconfig");
    }

    /// Sends JSON as the administrator; the body of a `PATCH` is a merge patch.
    public HttpResponse<String> send(String method, String path, String body) throws Exception {
        return client().sendJson(method, path, body);
    }

    /// Posts an object, and fails unless it was created.
    public void create(String path, String object) throws Exception {
        client().create(path, object);
    }

    public HttpResponse<String> get(String path) throws Exception {
        return send("GET", path, "");
    }

    /// A client of the administrator, which is closed with the gateway.
    public synchronized RawClient client() throws Exception {
        if (client == null) {
            client = closer.add(RawClient.of(Files.readString(kubeconfig())));
        }
        return client;
    }

    @Override
    public void close() {
        closer.close();
    }
}
