package io.leme.launcher.cli;

import io.leme.client.LemeClient;
import io.leme.client.LemeClientBuilder;
import io.leme.client.config.TlsMaterial;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.config.StoreAccess;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.store.StoreServer;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The running store of `leme up`.
///
/// @param access for the gateway
/// @param urls for other clients on this machine
/// @param embedded empty if the members are processes of their own
/// @param client has the gateway's identity, and serves all other work of this machine
record UpStore(
        StoreAccess access, List<String> urls, Optional<StoreServer> embedded, LemeClient client) {
    private static final Logger LOG = LoggerFactory.getLogger(UpStore.class);

    /// @param peers the peer URLs of the members on other machines
    static UpStore start(
            UpSettings settings, List<String> peers, StartupProgress progress, Closer closer)
            throws IOException, InterruptedException {
        int count = LocalMembers.count(settings);
        if (count > 1) {
            progress.stage("starting " + count + " members");
            LocalMembers members = closer.add(new LocalMembers(settings, count));
            members.start();
            List<String> urls = members.clientUrls();
            LemeClient client = closer.add(overTls(settings.data(), urls).build());
            return new UpStore(settings.gateway().store().at(urls), urls, Optional.empty(), client);
        }
        if (peers.isEmpty()) {
            progress.stage(
                    settings.from().isPresent() ? "reading the backup" : "starting the store");
        } else {
            progress.stage("waiting for a quorum, and catching up");
            // For `leme status`, because that may take long.
            new UpEndpoints(
                            settings.localUrl(settings.clientPort()),
                            settings.localUrl(settings.gateway().port()))
                    .writeTo(settings.data());
        }
        StoreServer member = EmbeddedStore.start(settings, peers, closer);
        if (settings.follows()) {
            progress.stage("copying the source");
            member.copied().join();
        }
        UpStore store = of(member, settings, closer);
        if (!settings.follows() && !settings.api().activity().maintains() && peers.isEmpty()) {
            store.keepLeases(closer);
        }
        return store;
    }

    static UpStore of(StoreServer member, UpSettings settings, Closer closer) {
        String endpoint = member.openInProcess(UpCertificates.GATEWAY_NAME);
        return new UpStore(
                settings.gateway().store().at(List.of(endpoint)),
                List.of(settings.localUrl(member.clientPort())),
                Optional.of(member),
                closer.add(LemeClient.builder().endpoints(endpoint).build()));
    }

    /// A client of one member, with the identity of the directory's gateway.
    static LemeClient connect(String url, UpDataDirectory data, Duration timeout) {
        return overTls(data, List.of(url)).requestTimeout(timeout).build();
    }

    private static LemeClientBuilder overTls(UpDataDirectory data, List<String> urls) {
        IdentityFiles gateway = data.identity("gateway");
        var trust = ClientTls.trustManager(Optional.of(data.authority()), Clock.systemUTC());
        return LemeClient.builder()
                .endpoints(urls.toArray(String[]::new))
                .tls(new TlsMaterial(null, gateway.certificate(), gateway.key(), trust));
    }

    /// Renews the leases that the store has now, so that the events of a backup don't expire.
    private void keepLeases(Closer closer) {
        for (long id : client.leases().leases()) {
            closer.add(
                    client.leases()
                            .keepAlive(id, cause -> LOG.debug("Lease {} has ended", id, cause)));
        }
    }
}
