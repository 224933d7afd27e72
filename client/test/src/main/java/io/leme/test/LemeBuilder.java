package io.leme.test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Settings of a server for tests. All are optional.
public final class LemeBuilder {
    private @Nullable Path home;
    private final List<Path> crds = new ArrayList<>();
    private final List<String> options = new ArrayList<>();

    LemeBuilder() {}

    /// Sets the folder of Leme: an unpacked release or a checkout. By default it is named by the
    /// system property `leme.home` or the variable `LEME_HOME`, or `leme` is on the PATH.
    public LemeBuilder home(Path folder) {
        home = folder;
        return this;
    }

    /// Adds custom resource definitions: files in YAML or JSON, or folders of such files.
    public LemeBuilder crds(Path... files) {
        crds.addAll(List.of(files));
        return this;
    }

    /// Adds simulated nodes, a scheduler and the controllers of workloads.
    public LemeBuilder nodes(int count) {
        return options("--nodes=" + count);
    }

    /// Adds options of `leme up`, such as `--controllers=namespace`.
    public LemeBuilder options(String... more) {
        options.addAll(List.of(more));
        return this;
    }

    /// Starts the server, and returns when it is ready.
    ///
    /// @throws IllegalStateException if Leme is not installed or does not start; the message says
    ///   what to do
    public Leme start() {
        LemeServers servers = new LemeServers(home, options);
        try {
            KubernetesServer kubernetes = servers.kubernetes();
            kubernetes.define(crds);
            Once<String> store = new Once<>(() -> servers.borrowStore().endpoints());
            Runnable endDefault = DefaultClients.directTo(() -> kubernetes.kubeconfig("default"));
            Runnable end =
                    () -> {
                        endDefault.run();
                        servers.close();
                    };
            return new Leme(kubernetes, "default", store::get, end);
        } catch (RuntimeException e) {
            servers.close();
            throw e;
        }
    }
}
