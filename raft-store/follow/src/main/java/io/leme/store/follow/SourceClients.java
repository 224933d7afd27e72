package io.leme.store.follow;

import io.leme.common.net.ConnectionFailure;
import io.leme.store.config.FollowSettings;
import io.leme.store.config.PortTlsSettings.KeyFiles;
import io.leme.store.tls.RestrictedTrustManager;
import io.leme.wire.rpc.Member;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/// Looks for clients that still use the source, in the metrics of its members. etcd does not tell
/// its connections, so only clients with a watch or a keep-alive stream are found.
record SourceClients(FollowSettings settings) {
    private static final Duration TIMEOUT = Replica.TIMEOUT;
    private static final Pattern CALLS =
            Pattern.compile(
                    "grpc_server_(started|handled)_total\\{.*"
                            + "grpc_method=\"(?:Watch|LeaseKeepAlive)\".*} (\\S+)");

    List<String> warnings(List<Member> members) {
        // The advertised URLs may not be reachable from here.
        List<URI> urls =
                settings.endpoints().size() == members.size()
                        ? settings.endpoints()
                        : members.stream()
                                .flatMap(member -> member.getClientURLsList().stream().limit(1))
                                .map(URI::create)
                                .toList();
        List<String> warnings = new ArrayList<>();
        // Without the follower's own watch.
        long streams = -1;
        for (URI url : urls) {
            try {
                // The lower of two counts, because each forwarded renewal is a stream for a moment.
                long first = streamsAt(url);
                streams += first > 0 ? Math.min(first, streamsAt(url)) : 0;
            } catch (IOException
                    | GeneralSecurityException
                    | IllegalArgumentException
                    | ExecutionException
                    | TimeoutException failure) {
                warnings.add(
                        "cannot read "
                                + url
                                + "/metrics, so clients of that member are not counted: "
                                + ConnectionFailure.describe(failure));
            }
        }
        if (streams > 0) {
            warnings.add(
                    "clients are still connected to the source (watch and keep-alive streams: "
                            + streams
                            + "). They would read stale data, and their leases would expire");
        }
        return warnings;
    }

    private long streamsAt(URI url)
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
                                    HttpRequest.newBuilder(url.resolve("/metrics")).build(),
                                    HttpResponse.BodyHandlers.ofString())
                            .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            if (response.statusCode() != 200) {
                throw new IOException("status " + response.statusCode());
            }
            return openStreams(response.body());
        } catch (InterruptedException _) {
            throw Waits.stopped();
        } finally {
            client.shutdownNow();
        }
    }

    static long openStreams(String metrics) {
        return metrics.lines()
                .map(CALLS::matcher)
                .filter(Matcher::matches)
                .mapToLong(line ->
                        Math.round(Double.parseDouble(line.group(2)))
                                * (line.group(1).equals("started") ? 1 : -1))
                .sum();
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
