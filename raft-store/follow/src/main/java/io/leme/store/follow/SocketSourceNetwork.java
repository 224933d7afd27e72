package io.leme.store.follow;

import io.grpc.Channel;
import io.grpc.Deadline;
import io.leme.common.net.ConnectionFailure;
import io.leme.store.config.FollowSettings;
import io.leme.store.config.PortTlsSettings.KeyFiles;
import io.leme.store.rpc.MemberConnection;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.store.tls.RestrictedTrustManager;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/// Reaches the source over sockets, with the credentials of the flags.
record SocketSourceNetwork(FollowSettings settings) implements SourceNetwork {
    @Override
    public Connection connect(URI endpoint) throws IOException {
        var member =
                MemberConnection.once(
                        new SnapshotDownload.Member(
                                endpoint,
                                settings.authority(),
                                settings.certificate(),
                                settings.login()));
        return new Connection() {
            @Override
            public Channel channel() {
                return member.channel();
            }

            @Override
            public void logIn() {
                member.logIn();
            }

            @Override
            public void close() {
                member.close();
            }
        };
    }

    @Override
    public Deadline deadlineAfter(Duration timeout) {
        return Deadline.after(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public String metrics(URI endpoint, Duration timeout) throws IOException {
        try {
            return get(endpoint.resolve("/metrics"), timeout);
        } catch (GeneralSecurityException
                | IllegalArgumentException
                | ExecutionException
                | TimeoutException failure) {
            throw new IOException(ConnectionFailure.describe(failure), failure);
        }
    }

    private String get(URI url, Duration timeout)
            throws IOException, GeneralSecurityException, ExecutionException, TimeoutException {
        HttpClient client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .sslContext(tls())
                        .build();
        try {
            var response =
                    client.sendAsync(
                                    HttpRequest.newBuilder(url).build(),
                                    HttpResponse.BodyHandlers.ofString())
                            .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (response.statusCode() != 200) {
                throw new IOException("status " + response.statusCode());
            }
            return response.body();
        } catch (InterruptedException _) {
            throw Waits.stopped();
        } finally {
            client.shutdownNow();
        }
    }

    private SSLContext tls() throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        Optional<KeyFiles> own = settings.certificate();
        context.init(
                own.isPresent() ? new KeyManager[] {own.get().keyManager()} : new KeyManager[0],
                new TrustManager[] {RestrictedTrustManager.ofServers(settings.authority())},
                null);
        return context;
    }
}
