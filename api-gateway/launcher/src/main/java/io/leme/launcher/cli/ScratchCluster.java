package io.leme.launcher.cli;

import io.leme.common.cli.CommandLine;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.outbound.DialOptions;
import io.leme.gateway.outbound.OutboundClient;
import io.leme.gateway.server.GatewayServer;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.store.MemoryDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A second store and gateway in this process, with keys, loopback ports and a directory in memory
/// of their own.
record ScratchCluster(String url, UpKeys keys, ProtobufWriter protobuf) {
    static final String AUDIT_LOG = "--audit-log-path";

    /// Returns when the gateway serves.
    ///
    /// @param line flags of `leme up`, without addresses and ports
    static ScratchCluster start(CommandLine line, KindSchemas schemas, Closer closer)
            throws IOException, InterruptedException {
        var data = new UpDataDirectory(closer.add(MemoryDirectory.create()).data());
        if (line.isGiven(AUDIT_LOG)) {
            line.forget(AUDIT_LOG);
            line.assume(AUDIT_LOG, List.of(data.root().resolve("audit.log").toString()));
        }
        UpSettings.PORTS.forEach(port -> line.assume(port, List.of("0")));
        UpSettings settings = UpSettings.of(line, data);
        var keys = new UpKeys(settings, /* hasToken= */ true);
        var store = UpStore.of(EmbeddedStore.startTemporary(settings, closer), settings, closer);
        GatewayServer gateway = closer.add(GatewayServer.open(keys.gateway(store), schemas));
        if (settings.workers().isPresent()) {
            UpWorkers.serve(gateway, settings);
        } else {
            gateway.serve();
        }
        String url = "https://127.0.0.1:" + gateway.address().getPort();
        return new ScratchCluster(url, keys, new ProtobufWriter(schemas.builtIn()));
    }

    WarmUpClient administrator() {
        return client(CertificateProfile.client(UpCertificates.ADMIN_NAME, UpCertificates.MASTERS));
    }

    WarmUpClient client(CertificateProfile user) {
        var options =
                new DialOptions(
                        Optional.of(List.of(keys.folder().authorityFiles().read().certificate())),
                        Optional.of(keys.folder().issue(user, Duration.ofDays(1))),
                        keys.serverName().orElse(""),
                        Optional.empty(),
                        Optional.empty(),
                        true);
        return new WarmUpClient(new OutboundClient(), url, options, protobuf);
    }
}
