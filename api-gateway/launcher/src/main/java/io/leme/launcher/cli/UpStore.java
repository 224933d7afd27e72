package io.leme.launcher.cli;

import io.leme.client.LemeClient;
import io.leme.client.config.TlsMaterial;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.config.StoreAccess;
import io.leme.gateway.server.AdvertisedAddress;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.store.StoreServer;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/// The running store of `leme up`.
///
/// @param access for the gateway
/// @param urls for other clients on this machine
/// @param embedded empty if the members are processes of their own
record UpStore(StoreAccess access, List<String> urls, Optional<StoreServer> embedded) {
    /// @param peers the peer URLs of the members on other machines
    static UpStore start(
            UpSettings settings,
            UpCertificates keys,
            List<String> peers,
            StartupProgress progress,
            Closer closer)
            throws IOException, InterruptedException {
        int count = LocalMembers.count(settings);
        if (count > 1) {
            progress.stage("starting " + count + " members");
            LocalMembers members = closer.add(new LocalMembers(settings, keys, count));
            members.start();
            return new UpStore(
                    access(members.clientUrls(), settings, keys),
                    members.clientUrls(),
                    Optional.empty());
        }
        if (peers.isEmpty()) {
            progress.stage(
                    settings.from().isPresent() ? "reading the backup" : "starting the store");
        } else {
            progress.stage("waiting for a quorum, and catching up");
            // For `leme status`, because that may take long.
            new UpEndpoints(
                            AdvertisedAddress.url(settings.host(), settings.clientPort()),
                            AdvertisedAddress.url(settings.host(), settings.gatewayPort()))
                    .writeTo(settings.data());
        }
        StoreServer store = closer.add(EmbeddedStore.start(settings, keys, peers));
        if (settings.follows()) {
            progress.stage("copying the source");
            store.copied().join();
        } else if (!settings.api().activity().maintains() && peers.isEmpty()) {
            EmbeddedStore.keepLeases(store, closer);
        }
        return of(store, settings, keys);
    }

    static UpStore of(StoreServer store, UpSettings settings, UpCertificates keys) {
        var access =
                access(List.of(store.openInProcess(UpCertificates.GATEWAY_NAME)), settings, keys);
        return new UpStore(
                access,
                List.of(AdvertisedAddress.url(settings.host(), store.clientPort())),
                Optional.of(store));
    }

    /// Has credentials also for a member in this process, because its peers are asked for their
    /// status.
    private static StoreAccess access(List<String> urls, UpSettings settings, UpCertificates keys) {
        return new StoreAccess(
                urls,
                Optional.of(keys.authority()),
                Optional.of(keys.gateway()),
                settings.gateway().prefix());
    }

    /// A new client with the gateway's identity.
    LemeClient connect() {
        var builder = LemeClient.builder().endpoints(access.endpoints().toArray(String[]::new));
        if (embedded.isEmpty()) {
            IdentityFiles identity = access.identity().orElseThrow();
            builder.tls(
                    new TlsMaterial(
                            null,
                            identity.certificate(),
                            identity.key(),
                            ClientTls.trustManager(access.authority(), Clock.systemUTC())));
        }
        return builder.build();
    }
}
