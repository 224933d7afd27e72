package io.leme.controllers.config;

import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.meta.release.KubernetesRelease;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/// The settings of a control plane for real nodes.
///
/// @param address IPv4, at which nodes and pods reach the gateway
/// @param endpoint of a load balancer, which nodes then use in place of `address`
/// @param clusterCidr of which each node gets a part; empty to give nodes none
/// @param dnsAddress the cluster IP with which the service of CoreDNS is created
/// @param imageRepository of the add-ons
/// @param tokenTtl lifetime of the bootstrap token that a start creates
/// @param disableForceDetachOnTimeout as the flag of kube-controller-manager
public record WorkerSettings(
        String address,
        Optional<Endpoint> endpoint,
        Optional<IpNetwork> clusterCidr,
        String dnsAddress,
        String imageRepository,
        Duration tokenTtl,
        boolean disableForceDetachOnTimeout) {
    /// That of kubeadm.
    public static final String DEFAULT_IMAGE_REPOSITORY = "registry.k8s.io";

    /// A load balancer in front of the gateways.
    ///
    /// @param port empty for that of the gateway
    public record Endpoint(String host, OptionalInt port) {}

    public WorkerSettings withClusterCidr(Optional<IpNetwork> network) {
        return new WorkerSettings(
                address,
                endpoint,
                network,
                dnsAddress,
                imageRepository,
                tokenTtl,
                disableForceDetachOnTimeout);
    }

    public WorkerSettings withImageRepository(String repository) {
        return new WorkerSettings(
                address,
                endpoint,
                clusterCidr,
                dnsAddress,
                repository,
                tokenTtl,
                disableForceDetachOnTimeout);
    }

    /// The `HOST:PORT` that nodes connect to.
    public String nodeEndpoint(int gatewayPort) {
        return endpoint.map(each -> each.host + ":" + each.port.orElse(gatewayPort))
                .orElse(address + ":" + gatewayPort);
    }

    public String proxyImage(KubernetesRelease release) {
        return imageRepository + "/kube-proxy:v" + release + ".0";
    }

    /// As in kubeadm, only the default repository has a folder for CoreDNS.
    public String dnsImage(KubernetesRelease release) {
        String folder = imageRepository.equals(DEFAULT_IMAGE_REPOSITORY) ? "/coredns" : "";
        String version =
                switch (release) {
                    case V1_35 -> "v1.13.1";
                    case V1_36, V1_37 -> "v1.14.2";
                };
        return imageRepository + folder + "/coredns:" + version;
    }
}
