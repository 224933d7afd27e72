package io.leme.store.server.metrics;

import io.leme.store.config.FollowSettings;
import io.leme.store.config.MemberSettings;
import io.leme.store.config.PortTlsSettings;
import io.leme.store.config.PortTlsSettings.KeyFiles;
import io.leme.store.telemetry.Labels;
import io.leme.store.telemetry.Metrics;
import io.leme.store.tls.CertificateExpiry;
import java.util.function.Consumer;

/// Exports when the certificates of a member and its authorities expire.
public final class CertificateMetrics {
    private CertificateMetrics() {}

    public static void register(Metrics metrics, MemberSettings member) {
        var expiry = new CertificateExpiry();
        Consumer<KeyFiles> addPair = pair -> expiry.addPair(pair.certificate(), pair.privateKey());
        Consumer<PortTlsSettings> addPort =
                port -> {
                    expiry.addPair(port.certificate(), port.privateKey());
                    port.outgoing().ifPresent(addPair);
                    port.trustedAuthority().ifPresent(expiry::addAuthorities);
                };
        member.security().client().ifPresent(addPort);
        member.security().peer().ifPresent(addPort);
        member.follow().flatMap(FollowSettings::certificate).ifPresent(addPair);
        member.follow().flatMap(FollowSettings::authority).ifPresent(expiry::addAuthorities);
        metrics.gauges(
                "leme_certificate_expiry_timestamp_seconds",
                "When the first certificate of a file expires, in seconds since 1970.",
                series ->
                        expiry.forEach((file, end) ->
                                series.put(
                                        Labels.of("file", file.toString()), end.getEpochSecond())));
    }
}
