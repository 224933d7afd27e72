package io.leme.gateway.controller.certificate;

import io.leme.gateway.config.GatewaySettings.KeyPairFiles;
import io.leme.gateway.informer.ControllerContext;
import java.util.Optional;

/// Not written yet.
public final class CertificateControllers {
    private CertificateControllers() {}

    public static void register(ControllerContext context, Optional<KeyPairFiles> signer) {}
}
