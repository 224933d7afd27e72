package io.leme.controllers.certificate;

import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.pki.IdentityFiles;
import java.nio.file.Path;
import java.util.Optional;

/// Registers the controllers of this package.
public final class CertificateControllers {
    private CertificateControllers() {}

    /// @param signer the CA that signs; without one, approved requests stay unsigned
    /// @param podSubnet the network of all pods, for kubeadm's configuration
    public static void register(
            ControllerContext context,
            Optional<IdentityFiles> signer,
            Optional<IpNetwork> podSubnet) {
        registerIssuers(context, signer, Optional.empty());
        ClusterInfoPublisher.register(context);
        KubeadmObjects.register(context, podSubnet);
    }

    /// Only those that hand out and remove credentials.
    ///
    /// @param tokenKeys the file whose first certificate has the key of new service account tokens
    public static void registerIssuers(
            ControllerContext context, Optional<IdentityFiles> signer, Optional<Path> tokenKeys) {
        CsrApprover.register(context);
        signer.ifPresent(authority -> CsrSigner.register(context, authority));
        CsrCleaner.register(context);
        BootstrapSigner.register(context);
        BootstrapTokenCleaner.register(context);
        AccountTokenSecrets.register(context, tokenKeys);
    }
}
