package io.leme.test;

import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A Kubernetes API server for tests, in a process of its own.
///
/// ```java
/// try (Leme leme = Leme.start()) {
///     Config config = Config.fromKubeconfig(leme.kubeconfigYaml());
///     ...
/// }
/// ```
///
/// Its data is in memory. The process ends when it is closed or when this JVM ends, however it
/// ends. Until then a fabric8 client that is built without settings reaches it.
public final class Leme implements AutoCloseable {
    private final KubernetesServer kubernetes;
    private final String namespace;
    private final Supplier<String> endpoints;
    private final Runnable end;

    /// The user of the kubeconfig; null for the administrator.
    private @Nullable Faults user;

    private boolean shared;

    /// @param namespace the default one of the kubeconfig
    /// @param endpoints starts the store with etcd's API when it is first called
    /// @param end what closing this object does
    Leme(KubernetesServer kubernetes, String namespace, Supplier<String> endpoints, Runnable end) {
        this.kubernetes = kubernetes;
        this.namespace = namespace;
        this.endpoints = endpoints;
        this.end = end;
    }

    /// Starts a server with default settings, and returns when it is ready.
    ///
    /// @throws IllegalStateException if Leme is not installed or does not start; the message says
    ///   what to do
    public static Leme start() {
        return builder().start();
    }

    /// Starts a server with other settings.
    public static LemeBuilder builder() {
        return new LemeBuilder();
    }

    /// The URL of the Kubernetes API.
    public String url() {
        return kubernetes.url();
    }

    /// The kubeconfig of an administrator, for `kubectl` and other programs. The file exists as
    /// long as the server. In a JUnit test with faults it is that of the user who meets them.
    public Path kubeconfig() {
        return user != null ? user.kubeconfig() : kubernetes.kubeconfig(namespace);
    }

    /// The content of [#kubeconfig], for client libraries.
    public String kubeconfigYaml() {
        return user != null ? user.kubeconfigYaml() : kubernetes.kubeconfigYaml(namespace);
    }

    /// The default namespace of the kubeconfig: that of the test if this object was injected, and
    /// `default` otherwise.
    public String namespace() {
        return namespace;
    }

    /// The endpoints of an empty store with etcd's API, for `LemeClient`, jetcd and `etcdctl`. The
    /// first call starts it. It is not the store of the Kubernetes API, to which only the API
    /// server may write.
    public String endpoints() {
        return endpoints.get();
    }

    /// The URL at which a port of a Service answers on this machine, such as
    /// `http://127.0.0.1:41877`. It waits until a simulated pod is ready there, and adds the
    /// annotation `simulation.leme.io/listen` to the Service.
    ///
    /// @param service its name in the [#namespace] of this object, or `NAMESPACE/NAME`
    /// @throws IllegalStateException without simulated nodes, if the Service lacks the port, or if
    ///   no pod is ready within a minute
    public String serviceUrl(String service, int port) {
        return new ServiceUrl(kubernetes.requests(), namespace, service, port).await();
    }

    /// Sends a port of a Service to a program on this machine, such as the operator under test. Its
    /// webhooks, conversions and aggregated API are then called through the Service of its chart.
    /// The program speaks TLS with any certificate. The cluster needs nodes, and the Service a
    /// ready pod.
    ///
    /// @param service its name in the [#namespace] of this object, or `NAMESPACE/NAME`
    /// @param port of the Service
    /// @param localPort on 127.0.0.1
    /// @throws IllegalStateException if there is no such Service or port
    public void routeService(String service, int port, int localPort) {
        routeService(service, port, Integer.toString(localPort));
    }

    /// Like [#routeService(String, int, int)].
    ///
    /// @param target such as `[::1]:9443`, or `http://127.0.0.1:8080` for webhooks in plain HTTP;
    ///   empty to let the simulated pods answer again
    public void routeService(String service, int port, String target) {
        int slash = service.indexOf('/');
        kubernetes.routeService(
                slash < 0 ? namespace : service.substring(0, slash),
                service.substring(slash + 1),
                port,
                target);
    }

    /// Creates a user whose requests can be given faults. It has the rights of an administrator and
    /// the [#namespace] of this object.
    public Faults newFaults() {
        return new Faults(kubernetes, namespace);
    }

    /// Runs a scenario under the chaos of each seed from 1 to `seeds`, each time with a new user
    /// and a new namespace. With the system property `leme.chaos` it runs once: under that seed, or
    /// without chaos if the value is `off`.
    ///
    /// @throws AssertionError at the first failure, with the seed and the injected faults
    public void underChaos(int seeds, Faults.Scenario scenario) {
        Chaos.run(kubernetes, seeds, scenario);
    }

    /// Saves the state of the cluster for [#reset], in the place of the one that was saved before.
    /// It waits up to five seconds for the built-in controllers to come to rest.
    ///
    /// @throws IllegalStateException if other classes use the same server
    public void save() {
        requireOwnServer();
        kubernetes.save();
    }

    /// Returns all objects of the cluster to their saved state. Open watches end, so that informers
    /// list again.
    ///
    /// @throws IllegalStateException if nothing was saved, or other classes use the same server
    public void reset() {
        requireOwnServer();
        kubernetes.reset();
    }

    private void requireOwnServer() {
        if (shared) {
            throw new IllegalStateException(
                    "other tests use this server; give the class its own with"
                            + " @EnableLeme(reset = true)");
        }
    }

    /// Says whether other classes use the server, before the object is handed out.
    Leme shared(boolean byOthers) {
        shared = byOthers;
        return this;
    }

    /// Gives the kubeconfig this user, before the object is handed out.
    Leme as(@Nullable Faults faults) {
        user = faults;
        return this;
    }

    /// Ends the server and deletes its data. An injected object does nothing here, because other
    /// tests use the same server.
    @Override
    public void close() {
        end.run();
    }
}
