package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.Lineage;
import io.leme.store.ratis.append.RatisLog;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.config.RatisSettings.Member;
import io.leme.store.ratis.config.RatisSettings.PeerTls;
import io.leme.store.ratis.config.RatisSettings.Retention;
import io.leme.store.ratis.config.RatisSettingsFixture;
import io.leme.store.ratis.peer.PeerChannels;
import io.leme.store.ratis.peer.PeerTraffic;
import io.leme.store.ratis.transport.PeerEventLoop;
import io.leme.store.tls.ClientCertificateRules;
import io.leme.store.tls.ReloadingKeyManager;
import io.leme.store.tls.RestrictedTrustManager;
import io.leme.testbed.cluster.TestCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class PeerTlsTest {
    @TempDir Path directory;

    @Test
    void membersThatShowCertificatesReplicateAndForward() throws IOException {
        PeerTls tls = tls(authority("own"), "EC");
        try (Cluster cluster = Cluster.start(directory, 3, Retention.DEFAULT, Optional.of(tls))) {
            Cluster.Node follower = cluster.follower();

            assertThat(get(follower.submit("a"))).isEqualTo(new Outcome.Committed());
            get(follower.log().readIndex().await());

            assertThat(follower.state().lines()).containsExactly("a");
        }
    }

    @Test
    void membersWithEd25519KeysReplicate() throws IOException {
        PeerTls tls = tls(authority("own"), "Ed25519");
        try (Cluster cluster = Cluster.start(directory, 2, Retention.DEFAULT, Optional.of(tls))) {
            assertThat(get(cluster.leader().submit("a"))).isEqualTo(new Outcome.Committed());
        }
    }

    @Test
    void aPeerWithACertificateOfAnotherAuthorityIsRefused() throws IOException {
        PeerTls tls = tls(authority("own"), "EC");
        PeerTls other = tls(authority("other"), "EC");
        PeerTls mixed = new PeerTls(other.keys(), tls.trust(), tls.protocols(), List.of(), false);
        PeerTls old = new PeerTls(tls.keys(), tls.trust(), List.of("TLSv1.2"), List.of(), false);
        try (Cluster cluster = Cluster.start(directory, 1, Retention.DEFAULT, Optional.of(tls))) {
            cluster.leader();

            assertThat(reaches(cluster, Optional.of(tls))).isTrue();
            assertThat(reaches(cluster, Optional.of(mixed))).isFalse();
            assertThat(reaches(cluster, Optional.of(old))).isFalse();
            assertThat(reaches(cluster, Optional.empty())).isFalse();
        }
    }

    @Test
    void aPeerWithoutTlsIsNotCalledWhereTlsIsRequired() throws IOException {
        PeerTls tls = tls(authority("own"), "EC");
        PeerTls required = new PeerTls(tls.keys(), tls.trust(), tls.protocols(), List.of(), true);
        try (Cluster cluster = Cluster.start(directory, 1)) {
            cluster.leader();

            assertThat(reaches(cluster, Optional.of(tls))).isTrue();
            assertThat(reaches(cluster, Optional.of(required))).isFalse();
        }
    }

    private TestCertificates authority(String name) {
        return new TestCertificates(directory.resolve(name));
    }

    private static PeerTls tls(TestCertificates authority, String algorithm) throws IOException {
        TestCertificates.Identity peer = authority.issue("peer", "peer", algorithm);
        return new PeerTls(
                new ReloadingKeyManager(peer.certificate(), peer.key()),
                RestrictedTrustManager.of(authority.authority(), ClientCertificateRules.NONE),
                List.of("TLSv1.3"),
                List.of(),
                false);
    }

    private static boolean reaches(Cluster cluster, Optional<PeerTls> tls) throws IOException {
        RatisSettings here = cluster.settings(1);
        RatisSettings stranger =
                new RatisSettingsFixture(
                                here.directory(),
                                9,
                                here.cluster(),
                                List.of(
                                        new Member(
                                                9,
                                                new RatisSettings.Address(
                                                        "127.0.0.1", cluster.port(1))),
                                        new Member(
                                                1,
                                                new RatisSettings.Address(
                                                        "127.0.0.1", cluster.port(1)))),
                                new RatisSettings.Address("127.0.0.1", cluster.port(1)),
                                here.timing(),
                                tls)
                        .settings();
        try (var loop = new PeerEventLoop(Duration.ZERO);
                var channels =
                        new PeerChannels(stranger, loop, new PeerTraffic(), () -> Lineage.NONE)) {
            channels.setAddress(
                    new Member(
                            1,
                            new RatisSettings.Address("127.0.0.1", cluster.port(1)),
                            here.tls().isPresent()));
            get(channels.call(1, RatisLog.FORWARD, new byte[1], Duration.ofMinutes(1)));
            return true;
        } catch (CompletionException e) {
            return false;
        }
    }
}
