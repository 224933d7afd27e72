package io.leme.gateway.controller;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.config.ProxyHeaders;
import io.leme.gateway.controller.AuthenticationConfigMaps.Authorities;
import io.leme.gateway.kind.EngineFixture;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What schedulers, controller managers and aggregated servers read about callers.
class AuthenticationConfigMapsTest extends EngineFixture {
    private static final String AUTHENTICATION = "extension-apiserver-authentication";
    private static final String TRACKING = "kube-apiserver-legacy-service-account-token-tracking";

    @TempDir Path temporary;

    @Test
    void eachGatewayAddsItsAuthorityOnce() {
        X509Certificate one = authority("one");
        X509Certificate two = authority("two");

        publish(NOW, List.of(one));
        assertThat(authorities()).isEqualTo(PemFiles.text(one));
        String version = version();
        publish(NOW, List.of(one));
        assertThat(version()).isEqualTo(version);

        publish(NOW, List.of(two));
        assertThat(authorities()).isEqualTo(PemFiles.text(one) + PemFiles.text(two));
    }

    @Test
    void expiredAuthoritiesAreRemoved() {
        publish(NOW, List.of(authority("one")));
        Instant later = NOW.plus(Duration.ofDays(3700));
        X509Certificate two = authority("two", later);

        publish(later, List.of(two));
        assertThat(authorities()).isEqualTo(PemFiles.text(two));
    }

    @Test
    void textThatIsNoCertificateIsReplaced() {
        createIn(
                configMaps,
                "kube-system",
                "{'metadata':{'name':'" + AUTHENTICATION + "'},'data':{'client-ca-file':'x'}}");
        X509Certificate one = authority("one");
        publish(NOW, List.of(one));
        assertThat(authorities()).isEqualTo(PemFiles.text(one));
    }

    @Test
    void tokensAreTrackedSinceTheFirstStart() {
        publish(NOW, List.of());
        publish(NOW.plus(Duration.ofDays(9)), List.of());

        assertThat(data(TRACKING)).hasToString("{\"since\":\"2026-11-23\"}");
        assertThat(data(AUTHENTICATION).has("client-ca-file")).isFalse();
    }

    @Test
    void aggregatedServersLearnWhoSpeaksForUsers() {
        X509Certificate proxies = authority("proxies");

        new AuthenticationConfigMaps(catalog, InstantSource.fixed(NOW))
                .publish(
                        new Authorities(
                                List.of(),
                                List.of(proxies),
                                List.of("front"),
                                ProxyHeaders.STANDARD,
                                Set.of()));

        JsonNode data = data(AUTHENTICATION);
        assertThat(data.path("requestheader-client-ca-file").asText())
                .isEqualTo(PemFiles.text(proxies));
        assertThat(data.path("requestheader-allowed-names").asText()).isEqualTo("[\"front\"]");
        assertThat(data.path("requestheader-username-headers").asText())
                .isEqualTo("[\"X-Remote-User\"]");
    }

    @Test
    void theNamesOfOtherServersStay() {
        createIn(
                configMaps,
                "kube-system",
                "{'metadata':{'name':'"
                        + AUTHENTICATION
                        + "'},'data':{'requestheader-group-headers':'["
                        + " ]','requestheader-username-headers':'x'}}");
        var maps = new AuthenticationConfigMaps(catalog, InstantSource.fixed(NOW));
        List<X509Certificate> proxies = List.of(authority("proxies"));
        var headers = new ProxyHeaders(List.of("X-User"), List.of(), List.of(), List.of());
        var first = new Authorities(List.of(), proxies, List.of("one"), headers, Set.of());

        maps.publish(first);
        maps.publish(new Authorities(List.of(), proxies, List.of("two", "one"), headers, Set.of()));
        String version = version();
        maps.publish(first);

        assertThat(version()).isEqualTo(version);
        JsonNode data = data(AUTHENTICATION);
        assertThat(data.path("requestheader-allowed-names").asText())
                .isEqualTo("[\"one\",\"two\"]");
        assertThat(data.path("requestheader-username-headers").asText()).isEqualTo("[\"X-User\"]");
        assertThat(data.path("requestheader-group-headers").asText()).isEqualTo("[ ]");
        assertThat(data.has("requestheader-uid-headers")).isFalse();
    }

    private void publish(Instant now, List<X509Certificate> authorities) {
        new AuthenticationConfigMaps(catalog, InstantSource.fixed(now))
                .publish(
                        new Authorities(
                                authorities, List.of(), List.of(), ProxyHeaders.NONE, Set.of()));
    }

    private String version() {
        return configMaps.get(name("kube-system", AUTHENTICATION), "").meta().resourceVersion();
    }

    private String authorities() {
        return data(AUTHENTICATION).path("client-ca-file").asText();
    }

    private JsonNode data(String name) {
        return configMaps.get(name("kube-system", name), "").tree().path("data");
    }

    private X509Certificate authority(String name) {
        return authority(name, NOW);
    }

    private X509Certificate authority(String name, Instant now) {
        PkiDirectory keys =
                PkiDirectory.open(
                        temporary.resolve(name), InstantSource.fixed(now), new SecureRandom());
        return PemFiles.certificates(keys.authorityCertificate()).getFirst();
    }
}
