package io.leme.test;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

/// Clients of fabric8's library.
///
/// They are not built from the kubeconfig: to parse YAML, the library loads classes that take more
/// time than all others.
final class Fabric8Clients {
    private Fabric8Clients() {}

    /// Loads the library by building a client that is never used.
    static void load() {
        connect(new ConfigBuilder(Config.empty()).withMasterUrl("https://localhost")).close();
    }

    static KubernetesClient connect(
            KubernetesServer server, String token, String namespace, FaultSettings.Mode mode) {
        ConfigBuilder config =
                new ConfigBuilder(Config.empty())
                        .withMasterUrl(server.url())
                        .withCaCertData(server.authority())
                        .withOauthToken(token)
                        .withNamespace(namespace);
        return mode == FaultSettings.Mode.CHAOS ? UnderChaos.connect(config) : connect(config);
    }

    private static KubernetesClient connect(ConfigBuilder config) {
        return new KubernetesClientBuilder().withConfig(config.build()).build();
    }

    private static final class UnderChaos {
        /// In place of 10 seconds. A real timeout on a busy machine is a fault that no seed
        /// repeats.
        private static final int TIMEOUT_MILLIS = 120_000;

        /// Shared, because each seed has new clients, which would examine the model's classes anew.
        private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

        static KubernetesClient connect(ConfigBuilder config) {
            config.withConnectionTimeout(TIMEOUT_MILLIS).withRequestTimeout(TIMEOUT_MILLIS);
            return new KubernetesClientBuilder()
                    .withConfig(config.build())
                    .withKubernetesSerialization(SERIALIZATION)
                    .build();
        }
    }
}
