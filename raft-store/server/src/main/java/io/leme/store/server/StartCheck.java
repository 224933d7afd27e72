package io.leme.store.server;

import io.leme.store.base.Ticker;
import io.leme.store.config.AuthTokenSettings;
import io.leme.store.config.MemberDirectory;
import io.leme.store.config.MemberSettings;
import io.leme.store.config.PortTlsSettings;
import io.leme.store.config.StoreSettings;
import io.leme.store.follow.SourceCheck;
import io.leme.store.rpc.PortProbe;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Checks the ports and keys of a member before its start makes permanent changes: registering with
/// a discovery service, founding or forcing a cluster, moving the log, or voting. etcd opens its
/// listeners first, with the same effect.
public final class StartCheck {
    private StartCheck() {}

    /// @throws io.leme.store.config.InvalidSettingsException when the data directory or a client
    ///   port is in use, or a key cannot be used
    /// @throws IOException when a peer port is not available
    public static void run(StoreSettings settings) throws IOException {
        MemberSettings member = settings.member();
        // First, because the ports of a member that runs already are taken too.
        MemberDirectory.requireUnused(member.dataDirectory());
        member.security().peer().filter(StartCheck::hasFiles).ifPresent(RatisSettingsFactory::tls);
        member.security()
                .client()
                .filter(StartCheck::hasFiles)
                .ifPresent(PortProbe::checkCertificates);
        if (member.authentication().tokens() instanceof AuthTokenSettings.Signed keys
                && Stream.concat(keys.publicKey().stream(), keys.privateKey().stream())
                        .noneMatch(StartCheck::isPipe)) {
            var _ = JwtTokenProviderFactory.signed(keys);
        }
        member.follow()
                .ifPresent(follow -> SourceCheck.beforeStart(settings, follow, Ticker.SYSTEM));
        try (var probe = new PortProbe(member)) {
            checkPeerUrls(settings, probe);
            probe.checkClientUrls();
        }
    }

    private static void checkPeerUrls(StoreSettings settings, PortProbe probe) throws IOException {
        for (URI url : settings.member().urls().listenPeers()) {
            if (RatisSettingsFactory.isSecure(url) || !RatisSettingsFactory.usesOnlyTls(settings)) {
                var address = RatisSettingsFactory.address(url);
                try {
                    probe.check(new InetSocketAddress(address.host(), address.port()));
                } catch (IOException failure) {
                    throw new IOException(
                            "cannot listen for peers on " + address + ": " + failure.getMessage(),
                            failure);
                }
            }
        }
    }

    /// False for a self-signed certificate, which would be written.
    private static boolean hasFiles(PortTlsSettings tls) {
        return !(tls.trust() instanceof PortTlsSettings.Trust.SelfSigned)
                && Stream.concat(
                                Stream.of(tls.certificate(), tls.privateKey()),
                                tls.trustedAuthority().stream())
                        .noneMatch(StartCheck::isPipe);
    }

    /// A pipe can be read only once, so it is left to the start.
    private static boolean isPipe(Path file) {
        return Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file);
    }
}
