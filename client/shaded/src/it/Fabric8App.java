package example;

import io.fabric8.kubernetes.client.KubernetesClientBuilder;

/// The client beside that of fabric8, which has to keep working on its own Netty.
final class Fabric8App {
    private Fabric8App() {}

    public static void main(String[] args) throws Exception {
        try (var kubernetes = new KubernetesClientBuilder().build()) {
            kubernetes.namespaces().withName("default").require();
            RoundTrip.main(args);
        }
    }
}
