package io.leme.client.grpc.channel;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import io.leme.client.config.ClientSettings;
import io.leme.client.config.Endpoint;
import io.leme.client.config.EndpointPolicy;
import io.leme.client.config.Timing;
import io.leme.client.config.TlsMaterial;
import io.leme.testbed.cluster.TestCertificates;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ReloadingTlsCredentialsTest {
    @TempDir private Path folder;

    private final AtomicReference<String> shown = new AtomicReference<>();
    private final ManualTimer timer = new ManualTimer();
    private TestCertificates authority;
    private Server server;

    @BeforeEach
    void start() throws IOException {
        authority = new TestCertificates(folder);
        server = server(authority, authority.authority(), shown);
    }

    @AfterEach
    void stop() {
        timer.shutdownNow();
        server.shutdownNow();
    }

    @Test
    void theNextCallShowsANewCertificateOnceItMatchesTheKey() throws IOException {
        TestCertificates.Identity own = authority.issue("client", "before");
        TestCertificates.Identity next = authority.issue("next", "after");
        try (EndpointPool pool = pool(authority.authority(), own)) {
            Files.copy(next.key(), own.key(), StandardCopyOption.REPLACE_EXISTING);
            timer.tasks.forEach(Runnable::run);
            assertThat(connects(pool)).isTrue();
            assertThat(shown).hasValue("O=test,CN=before");

            Files.copy(next.certificate(), own.certificate(), StandardCopyOption.REPLACE_EXISTING);
            timer.tasks.forEach(Runnable::run);
            eventually(() -> connects(pool) && shown.get().equals("O=test,CN=after"));
        }
    }

    @Test
    void anAuthorityThatIsAddedToTheFileIsTrusted() throws IOException {
        Path trusted =
                new TestCertificates(Files.createDirectory(folder.resolve("old"))).authority();
        try (EndpointPool pool = pool(trusted, authority.issue("client", "client"))) {
            assertThat(connects(pool)).isFalse();

            Files.write(
                    trusted, Files.readAllBytes(authority.authority()), StandardOpenOption.APPEND);
            timer.tasks.forEach(Runnable::run);
            eventually(() -> connects(pool));
        }
    }

    @Test
    void aFileThatIsCutOffDropsNoAuthority() throws IOException {
        Path other = new TestCertificates(Files.createDirectory(folder.resolve("new"))).authority();
        Path trusted = authority.authority();
        try (EndpointPool pool = pool(trusted, authority.issue("client", "client"))) {
            Files.writeString(
                    trusted, Files.readString(other) + Files.readString(trusted).substring(0, 99));
            timer.tasks.forEach(Runnable::run);

            assertThat(connects(pool)).isTrue();
        }
    }

    private EndpointPool pool(Path trusted, TestCertificates.Identity own) {
        var settings =
                new ClientSettings(
                        List.of(Endpoint.parse("https://127.0.0.1:" + server.getPort())),
                        TlsMaterial.trusting(trusted).withIdentity(own.certificate(), own.key()),
                        Timing.standard().withConnectTimeout(Duration.ofMinutes(4)),
                        EndpointPolicy.STICKY,
                        "test",
                        1,
                        null);
        return new EndpointPool(settings, 0, timer, System::nanoTime, null);
    }

    /// Leaves the periodic tasks to the test.
    private static final class ManualTimer extends ScheduledThreadPoolExecutor {
        private final List<Runnable> tasks = new ArrayList<>();

        ManualTimer() {
            super(1);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(
                Runnable command, long initialDelay, long delay, TimeUnit unit) {
            assertThat(unit.toSeconds(delay)).isEqualTo(1);
            tasks.add(command);
            return schedule(command, 1, TimeUnit.DAYS);
        }
    }

    private static Server server(
            TestCertificates authority, Path trusted, AtomicReference<String> shown)
            throws IOException {
        TestCertificates.Identity own = authority.issue("server", "server");
        return NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        TlsServerCredentials.newBuilder()
                                .keyManager(own.certificate().toFile(), own.key().toFile())
                                .trustManager(trusted.toFile())
                                .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                                .build())
                .addService(new KVGrpc.KVImplBase() {})
                .intercept(new ClientCertificateRecorder(shown))
                .build()
                .start();
    }

    /// Records the subject of the client certificate.
    private record ClientCertificateRecorder(AtomicReference<String> shown)
            implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            try {
                shown.set(
                        call.getAttributes()
                                .get(Grpc.TRANSPORT_ATTR_SSL_SESSION)
                                .getPeerPrincipal()
                                .getName());
            } catch (SSLPeerUnverifiedException anonymous) {
                shown.set("nobody");
            }
            return next.startCall(call, headers);
        }
    }

    /// Calls a service without methods: the handshake is enough.
    private static boolean connects(EndpointPool pool) {
        var stub = KVGrpc.newBlockingStub(pool.first().channel());
        Throwable failure = catchThrowable(() -> stub.range(RangeRequest.getDefaultInstance()));
        return Status.fromThrowable(failure).getCode() == Status.Code.UNIMPLEMENTED;
    }
}
