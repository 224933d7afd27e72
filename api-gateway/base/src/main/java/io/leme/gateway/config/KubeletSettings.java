package io.leme.gateway.config;

import io.leme.machinery.pki.IdentityFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// How the gateway connects to kubelets.
///
/// @param identity gives the client certificate for each connection; empty for none
/// @param authority CA of the kubelets' certificates; empty to verify none, as in kube-apiserver
/// @param addressTypes of a node's addresses, the preferred one first
/// @param timeout for opening a connection; zero for none
/// @param boundUser the certificate's name, if the gateway is to give it its role
public record KubeletSettings(
        Optional<Supplier<IdentityFiles>> identity,
        Optional<Path> authority,
        List<String> addressTypes,
        Duration timeout,
        Optional<String> boundUser) {
    /// The name in the certificate of `leme up`, as in that of kubeadm.
    public static final String CLUSTER_USER = "kube-apiserver-kubelet-client";

    /// The defaults of kube-apiserver.
    public static final KubeletSettings STANDARD =
            new KubeletSettings(
                    Optional.empty(),
                    Optional.empty(),
                    List.of("Hostname", "InternalDNS", "InternalIP", "ExternalDNS", "ExternalIP"),
                    Duration.ofSeconds(5),
                    Optional.empty());

    public KubeletSettings {
        addressTypes = List.copyOf(addressTypes);
    }

    /// These settings with the certificate of `leme up`, unless they have one.
    public KubeletSettings orIdentity(Supplier<IdentityFiles> generated) {
        return identity.isPresent()
                ? this
                : new KubeletSettings(
                        Optional.of(generated),
                        authority,
                        addressTypes,
                        timeout,
                        Optional.of(CLUSTER_USER));
    }
}
