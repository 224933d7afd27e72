package io.leme.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A store with etcd's API that tests use one after the other, because a start takes much longer
/// than emptying it.
final class ReusableStore implements AutoCloseable {
    /// One zero byte: the first key, and the end of a range that has none.
    private static final String ZERO = "AA==";

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int OK = 200;

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final LemeProcess process;
    private final String endpoints;
    private final List<String> peerUrlsAtStart;

    ReusableStore(LemeProcess process, String endpoints) {
        this.process = process;
        this.endpoints = endpoints;
        this.peerUrlsAtStart = peerUrls();
    }

    String endpoints() {
        return endpoints;
    }

    /// Deletes all keys, leases, users and roles.
    ///
    /// @return false if that is not enough, because the store has other members, an alarm, a
    ///   compacted history or authentication, or has ended
    boolean empty() {
        try {
            if (!peerUrls().equals(peerUrlsAtStart)
                    || !list("maintenance/alarm", "alarms").isEmpty()) {
                return false;
            }
            // Refused after a compaction, and with authentication.
            call("kv/range", Map.of("key", ZERO, "revision", 1));
            for (Json lease : list("lease/leases", "leases")) {
                call("lease/revoke", Map.of("ID", lease.text("ID")));
            }
            call("kv/deleterange", Map.of("key", ZERO, "range_end", ZERO));
            for (Json user : list("auth/user/list", "users")) {
                call("auth/user/delete", Map.of("name", user));
            }
            for (Json role : list("auth/role/list", "roles")) {
                call("auth/role/delete", Map.of("role", role));
            }
            return true;
        } catch (IllegalStateException | UncheckedIOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        process.close();
    }

    private List<String> peerUrls() {
        return list("cluster/member/list", "members").stream()
                .map(member -> member.at("peerURLs").toString())
                .toList();
    }

    private List<Json> list(String method, String field) {
        return call(method, Map.of()).items(field);
    }

    private Json call(String method, Map<String, ?> body) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(endpoints + "/v3/" + method))
                        .timeout(TIMEOUT)
                        .POST(BodyPublishers.ofString(Json.write(body)))
                        .build();
        try {
            HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
            if (response.statusCode() != OK) {
                throw new IllegalStateException(
                        "the store refuses " + method + ": " + response.body());
            }
            return Json.parse(response.body());
        } catch (IOException e) {
            throw new UncheckedIOException("the store does not answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
