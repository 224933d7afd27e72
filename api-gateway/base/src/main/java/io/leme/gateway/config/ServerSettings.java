package io.leme.gateway.config;

import io.leme.machinery.meta.BuiltInController;
import io.leme.machinery.pki.IdentityFiles;
import java.net.InetSocketAddress;
import java.util.Set;

/// The settings of a gateway.
///
/// @param listen address of the port; port 0 means any free port
/// @param store endpoints and credentials of the store
/// @param identity the server's certificate and key
/// @param trust credentials that callers are checked against
/// @param controllers built-in controllers that run in this gateway
/// @param api what the API allows and provides
/// @param kubelets how the gateway connects to them
/// @param storage how objects are stored
/// @param serving settings of the port and of the requests on it
/// @param audit what is audited
public record ServerSettings(
        InetSocketAddress listen,
        StoreAccess store,
        IdentityFiles identity,
        TrustSettings trust,
        Set<BuiltInController> controllers,
        ApiSettings api,
        KubeletSettings kubelets,
        StorageSettings storage,
        ServingSettings serving,
        AuditSettings audit) {
    public ServerSettings {
        controllers = Set.copyOf(controllers);
    }
}
