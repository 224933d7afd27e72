package io.leme.store.conformance.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.conformance.process.Transport;
import io.leme.store.conformance.process.WireClient;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.testbed.cluster.TestCertificates;
import io.leme.wire.follow.FollowGrpc;
import io.leme.wire.follow.PromoteRequest;
import io.leme.wire.lock.LockGrpc;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.SnapshotRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The source trusts only the CA `trusted`. The standby's port also admits the CA `other`.
@Tag("server")
class FollowerCertificatesTest {
    private static final String REFUSED = "of the same CA";
    private static final PutRequest PUT = PutRequest.newBuilder().setKey(Site.ALL).build();
    private static final WatchRequest WATCH =
            WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder().setKey(Site.ALL))
                    .build();
    private static final LeaseKeepAliveRequest RENEW =
            LeaseKeepAliveRequest.newBuilder().setID(1).build();

    @TempDir private Path folder;
    private TestCertificates trusted;
    private TestCertificates other;
    private TestCertificates.Identity own;
    private Path both;
    private Site source;
    private Site follower;

    @BeforeEach
    void issue() throws IOException {
        trusted = new TestCertificates(Files.createDirectory(folder.resolve("trusted")));
        other = new TestCertificates(Files.createDirectory(folder.resolve("other")));
        own = trusted.issue("member");
        both =
                Files.writeString(
                        folder.resolve("both"),
                        Files.readString(trusted.authority())
                                + Files.readString(other.authority()));
        source = new Site(folder.resolve("source"), "");
        follower = new Site(folder.resolve("follower"), "");
    }

    @AfterEach
    void stop() throws InterruptedException {
        try (var _ = source) {
            follower.close();
        }
    }

    @Test
    void aStandbyShowsItsKeysOnlyToCertificatesThatItsSourceWouldTake() throws Exception {
        start(source);
        int secure = ServerPorts.next();
        follow("--listen-client-urls=" + follower.url + ",https://127.0.0.1:" + secure);
        var range = RangeRequest.newBuilder().setKey(Site.ALL).build();
        try (var stranger = client(secure, other);
                var reader = client(secure, trusted)) {
            assertThat(
                            List.of(
                                    follower.range(0, true),
                                    follower.call(
                                            MaintenanceGrpc.getSnapshotMethod(),
                                            SnapshotRequest.getDefaultInstance()),
                                    stranger.call(KVGrpc.getRangeMethod(), range),
                                    stranger.call(WatchGrpc.getWatchMethod(), WATCH)))
                    .allMatch(answer -> answer.failedWith(REFUSED));
            assertThat(post("kv/range", "{\"key\": \"AA==\"}")).contains(REFUSED);

            reader.settle(KVGrpc.getRangeMethod(), range).orFail();
            try (var watch = reader.open(WatchGrpc.getWatchMethod())) {
                watch.send(WATCH);
                watch.await(Duration.ofMinutes(1), 0, "the watch", WatchResponse::getCreated);
            }
        }
    }

    @Test
    void aStandbyTakesCommandsOnlyWithACertificateThatItsSourceWouldTake() throws Exception {
        start(source, "--quota-backend-bytes=4000000000");
        int secure = ServerPorts.next();
        follow("--listen-client-urls=" + follower.url + ",https://127.0.0.1:" + secure);
        try (var stranger = client(secure, other);
                var operator = client(secure, trusted)) {
            for (var action :
                    EnumSet.complementOf(EnumSet.of(PromoteRequest.Action.UNRECOGNIZED))) {
                var request = PromoteRequest.newBuilder().setAction(action).build();
                assertThat(
                                List.of(
                                        follower.call(FollowGrpc.getPromoteMethod(), request),
                                        stranger.call(FollowGrpc.getPromoteMethod(), request)))
                        .allMatch(answer -> answer.failedWith(REFUSED));
            }
            assertThatThrownBy(() -> follower.promote(1000)).hasMessageContaining(REFUSED);
            assertThat(post("maintenance/alarm", "{\"action\": 2, \"alarm\": 2}"))
                    .contains(REFUSED);
            assertThat(post("lease/leases", "{}")).contains(REFUSED);
            assertThat(follower.alarms()).isEmpty();

            assertThat(
                            operator.settle(
                                            FollowGrpc.getPromoteMethod(),
                                            PromoteRequest.getDefaultInstance())
                                    .orFail()
                                    .getSettingsList())
                    .contains("--quota-backend-bytes=-1 (no quota), and the source has 4000000000");
        }
    }

    @Test
    void callsArePassedOnOnlyForTheAuthoritiesOfTheSource() throws Exception {
        start(source);
        follow(TwoSites.FORWARD);
        var lock = LockRequest.newBuilder().setName(Site.ALL).build();
        try (var stranger = client(follower.port, other);
                var client = client(follower.port, trusted)) {
            assertThat(
                            List.of(
                                    stranger.call(KVGrpc.getPutMethod(), PUT),
                                    stranger.call(
                                            KVGrpc.getCompactMethod(),
                                            CompactionRequest.getDefaultInstance()),
                                    stranger.call(LeaseGrpc.getLeaseKeepAliveMethod(), RENEW),
                                    stranger.call(LockGrpc.getLockMethod(), lock)))
                    .allMatch(answer -> answer.failedWith(REFUSED));
            client.settle(KVGrpc.getPutMethod(), PUT).orFail();
            client.settle(LeaseGrpc.getLeaseKeepAliveMethod(), RENEW).orFail();

            follow(TwoSites.FORWARD, "--follow-cacert=" + both);
            stranger.settle(KVGrpc.getPutMethod(), PUT).orFail();
            stranger.call(LockGrpc.getLockMethod(), lock).orFail();
        }
    }

    @Test
    void theCertificateOfASingleWriterIsNotLentToReaders() throws Exception {
        start(source, "--writer-identity=member");
        follow(TwoSites.FORWARD);
        try (var reader = client(follower.port, trusted)) {
            assertThat(
                            List.of(
                                    reader.settle(KVGrpc.getPutMethod(), PUT),
                                    reader.settle(LeaseGrpc.getLeaseKeepAliveMethod(), RENEW),
                                    reader.settle(
                                            FollowGrpc.getPromoteMethod(),
                                            PromoteRequest.getDefaultInstance())))
                    .allMatch(answer -> answer.failedWith("--writer-identity"));
        }
    }

    private void follow(String... more) throws Exception {
        var flags =
                Stream.of(
                        "--trusted-ca-file=" + both,
                        "--follow=https://127.0.0.1:" + source.port,
                        "--follow-cacert=" + trusted.authority(),
                        "--follow-cert=" + own.certificate(),
                        "--follow-key=" + own.key());
        start(follower, Stream.concat(flags, Stream.of(more)).toArray(String[]::new));
    }

    private void start(Site site, String... more) throws Exception {
        String url = "https://127.0.0.1:" + site.port;
        var flags =
                Stream.of(
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--trusted-ca-file=" + trusted.authority(),
                        "--cert-file=" + own.certificate(),
                        "--key-file=" + own.key());
        site.start(Stream.concat(flags, Stream.of(more)).toArray(String[]::new));
    }

    private WireClient client(int port, TestCertificates authority) {
        TestCertificates.Identity identity = authority.issue("client");
        return new WireClient(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                new Transport.Tls(trusted.authority(), identity.certificate(), identity.key()));
    }

    private String post(String path, String json) throws Exception {
        try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var request =
                    HttpRequest.newBuilder(URI.create(follower.url + "/v3/" + path))
                            .POST(HttpRequest.BodyPublishers.ofString(json));
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
        }
    }
}
