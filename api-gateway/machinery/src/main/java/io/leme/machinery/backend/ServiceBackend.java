package io.leme.machinery.backend;

import io.leme.machinery.meta.NamespacedName;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

/// The destination of a port of a Service.
public sealed interface ServiceBackend {
    /// A server whose certificate must have the name of the Service.
    record Network(InetSocketAddress address) implements ServiceBackend {}

    /// A program on this machine, to which an administrator has sent the port of a simulated pod.
    /// Its certificate is not verified.
    ///
    /// @param tls false if it takes the calls of webhooks in plain HTTP
    record LocalProgram(InetSocketAddress address, boolean tls) implements ServiceBackend {
        public LocalProgram {
            if (address.isUnresolved() || !address.getAddress().isLoopbackAddress()) {
                throw new IllegalArgumentException("not a loopback address: " + address);
            }
        }
    }

    /// A ready pod in which no container runs. It has no address that could be dialled.
    ///
    /// @param strict whether the simulation may not stand in for the container unasked
    /// @param webhook answers in the place of the container
    /// @param notices records as an event of the Service what was simulated; repetitions are
    ///   dropped
    record SimulatedPod(
            NamespacedName pod, boolean strict, SimulatedWebhook webhook, Consumer<String> notices)
            implements ServiceBackend {}
}
