package io.leme.launcher.cli;

import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The flags of `leme store` that all members of `leme up` have. All ports use TLS, only the
/// gateway may write, and only members are peers.
final class MemberFlags {
    private MemberFlags() {}

    /// @return a list to which the caller adds name, directory and URLs
    static List<String> of(UpSettings settings) {
        UpDataDirectory data = settings.data();
        List<String> flags = new ArrayList<>();
        Collections.addAll(
                flags,
                "--initial-cluster-token=leme-up",
                "--max-storage-format=" + settings.maxStorageFormat(),
                "--cert-file=" + data.identity("server").certificate(),
                "--key-file=" + data.identity("server").key(),
                "--trusted-ca-file=" + data.authority(),
                "--client-cert-auth=true",
                "--peer-cert-file=" + data.identity("peer").certificate(),
                "--peer-key-file=" + data.identity("peer").key(),
                "--peer-trusted-ca-file=" + data.authority(),
                "--peer-client-cert-auth=true",
                "--peer-cert-allowed-cn=" + UpCertificates.PEER_NAME,
                "--writer-identity=" + UpCertificates.GATEWAY_NAME,
                "--operator-identity=" + UpCertificates.OPERATOR_NAME,
                "--odd-voters",
                // While the gateway loads its classes, a call can exceed the default of 300 ms.
                "--warning-unary-request-duration=1s",
                "--unsafe-no-fsync=" + settings.inMemory());
        flags.addAll(settings.storeFlags());
        return flags;
    }

    static String listenUrl(String host, int port) {
        boolean bareIpv6 = host.contains(":") && !host.startsWith("[");
        return "https://" + (bareIpv6 ? "[" + host + "]" : host) + ":" + port;
    }
}
