package io.leme.store.server;

import static io.leme.store.config.SettingsFixture.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.StoreBudget;
import io.leme.store.config.StoreSettings;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.testbed.cluster.TestCertificates;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RatisSettingsFactoryTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    http://10.0.0.1:1,http://127.0.0.1:1      | 10.0.0.1 1, 127.0.0.1 1
                    http://localhost:1,http://[::1]:2,        | localhost 1, ::1 2
                    unix:///run/peer.sock,http://etcd_1:3     | etcd_1 3
                    """)
    void everyPeerUrlWithTcpIsListenedOn(String urls, String addresses) {
        RatisSettings settings = settings("--listen-peer-urls=" + urls);

        assertThat(settings.listeners().addresses())
                .map(address -> address.host() + " " + address.port())
                .containsExactly(addresses.split(", "));
    }

    @Test
    void aMemberWithTwoPeerUrlsIsCalledAtTheFirst() {
        RatisSettings settings =
                settings(
                        "--initial-cluster=default=http://localhost:2380,b=http://b:1,b=http://c:2");

        assertThat(settings.members())
                .map(member -> member.address().host())
                .containsExactlyInAnyOrder("localhost", "b");
    }

    @ParameterizedTest
    @CsvSource({"operator, https, true", "'', https, false", "operator, http, false"})
    void withAnOperatorAMemberThatUsesTlsCallsNoPeerWithout(
            String operator, String scheme, boolean required, @TempDir Path directory) {
        var certificates = new TestCertificates(directory);
        TestCertificates.Identity own = certificates.issue("own");
        StoreSettings settings =
                parse(
                        "--listen-client-urls=https://a:1",
                        "--advertise-client-urls=https://a:1",
                        "--listen-peer-urls=" + scheme + "://a:2",
                        "--initial-advertise-peer-urls=" + scheme + "://a:2",
                        "--initial-cluster=default=" + scheme + "://a:2",
                        "--cert-file=" + own.certificate(),
                        "--key-file=" + own.key(),
                        "--trusted-ca-file=" + certificates.authority(),
                        "--peer-cert-file=" + own.certificate(),
                        "--peer-key-file=" + own.key(),
                        "--peer-trusted-ca-file=" + certificates.authority(),
                        "--writer-identity=gateway",
                        "--operator-identity=" + operator);

        assertThat(RatisSettingsFactory.of(settings, directory).tls().orElseThrow().required())
                .isEqualTo(required);
    }

    private static RatisSettings settings(String flag) {
        return RatisSettingsFactory.of(parse(flag), Path.of("unused"));
    }

    @ParameterizedTest
    @CsvSource({
        "1, 960, 8",
        "10, 960, 10",
        "32, 960, 32",
        "32, 128, 16",
        "32, 32, 8",
        "2000, 9000, 128"
    })
    void entriesAreAsLargeAsRequestsIfTheMemoryAllows(int request, long budget, int entry) {
        int bytes =
                RatisSettingsFactory.maxEntryBytes(
                        request << 20, new StoreBudget(budget << 20, false));

        assertThat(bytes).isEqualTo((entry << 20) + (entry == request ? 4096 : 0));
    }
}
