package io.leme.bench.verify.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.protobuf.ByteString;
import io.grpc.Status.Code;
import io.leme.bench.verify.recording.MemberWatchStream.WatchRecord;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.wire.election.LeaderRequest;
import io.leme.wire.election.LeaderResponse;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.lock.LockResponse;
import io.leme.wire.lock.UnlockRequest;
import io.leme.wire.lock.UnlockResponse;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.DeleteRangeResponse;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrantResponse;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.LeaseKeepAliveResponse;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.LeaseRevokeResponse;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchCreateRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;

/// The REST API of one namespace at one gateway. It takes and returns etcd's messages, so that one
/// model checks both APIs; [RestMessages] says which requests it can send.
///
/// Thread-safe.
public final class RestEndpoint implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// The statuses after which nothing was written, as codes that no other failure gets.
    private static final Map<Integer, Code> REFUSALS =
            Map.of(412, Code.FAILED_PRECONDITION, 429, Code.RESOURCE_EXHAUSTED, 503, Code.ABORTED);

    /// No fault explains these.
    private static final Set<Integer> UNEXPECTED = Set.of(400, 401, 405, 415, 500);

    private final HttpClient client;
    private final URI url;
    private final String namespace;
    private final String token;

    /// A call that has no response, or one with an error.
    private static final class RestFailure extends Exception {
        private static final long serialVersionUID = 1;

        private final Code code;

        RestFailure(Code code, String message) {
            super(message);
            this.code = code;
        }
    }

    /// Uses HTTP/2, so that its requests share a connection.
    public RestEndpoint(URI url, SSLContext tls, String namespace, String token) {
        this.client = HttpClient.newBuilder().sslContext(tls).build();
        this.url = url;
        this.namespace = namespace;
        this.token = token;
    }

    static boolean isRefusal(CallOutcome<?> outcome) {
        return outcome instanceof CallOutcome.Failed<?>(Code code, _)
                && REFUSALS.containsValue(code);
    }

    /// Cancels the request at the deadline, of which the gateway knows nothing.
    @SuppressWarnings("unchecked") // Each request has the response of its method.
    <Q, R> CallOutcome<R> call(Q request, Duration deadline) {
        try {
            return new CallOutcome.Answered<>((R) answer(request, deadline));
        } catch (RestFailure failure) {
            return new CallOutcome.Failed<>(failure.code, String.valueOf(failure.getMessage()));
        }
    }

    private Object answer(Object request, Duration deadline) throws RestFailure {
        return switch (request) {
            case RangeRequest range ->
                    range.getRangeEnd().isEmpty() ? get(range, deadline) : list(range, deadline);
            case PutRequest put ->
                    PutResponse.newBuilder().setHeader(header(json(put(put), deadline))).build();
            case DeleteRangeRequest delete -> delete(delete, deadline);
            case TxnRequest txn -> txn(txn, deadline);
            case LeaseGrantRequest grant -> {
                JsonNode lease =
                        json(to("POST", "leases", "?ttl=" + grant.getTTL() + "s"), deadline);
                yield LeaseGrantResponse.newBuilder()
                        .setID(RestMessages.lease(lease))
                        .setTTL(lease.path("ttl").asLong())
                        .build();
            }
            case LeaseKeepAliveRequest renewal -> {
                var response = send(to("PUT", "leases", "/" + hex(renewal.getID())), deadline);
                long seconds =
                        response.statusCode() == 404 ? 0 : json(response).path("ttl").asLong();
                yield LeaseKeepAliveResponse.newBuilder().setTTL(seconds).build();
            }
            case LeaseRevokeRequest revoke -> {
                JsonNode revoked =
                        json(to("DELETE", "leases", "/" + hex(revoke.getID())), deadline);
                yield LeaseRevokeResponse.newBuilder().setHeader(header(revoked)).build();
            }
            case LockRequest lock -> lock(lock, deadline);
            case UnlockRequest unlock -> {
                String query = unlock.getKey().toStringUtf8().replace("/", "?lease=");
                var _ = json(to("DELETE", "locks", "/" + query), deadline);
                yield UnlockResponse.getDefaultInstance();
            }
            case LeaderRequest leader -> {
                JsonNode held =
                        json(to("GET", "locks", "/" + leader.getName().toStringUtf8()), deadline);
                var kv = RestMessages.keyValue(held).setCreateRevision(held.path("token").asLong());
                yield LeaderResponse.newBuilder().setKv(kv).build();
            }
            default -> throw new IllegalArgumentException("REST has no " + request.getClass());
        };
    }

    private RangeResponse get(RangeRequest range, Duration deadline) throws RestFailure {
        String path = "/" + range.getKey().toStringUtf8() + "?revision=" + range.getRevision();
        HttpResponse<String> response = send(to("GET", "kv", path), deadline);
        var found = RangeResponse.newBuilder();
        Optional<String> revision = response.headers().firstValue("leme-revision");
        if (response.statusCode() != 404 || revision.isEmpty()) {
            requireSuccess(response);
            String tag = response.headers().firstValue("etag").orElseThrow();
            String lease = response.headers().firstValue("leme-lease").orElse("0");
            found.addKvsBuilder()
                    .setKey(range.getKey())
                    .setValue(KeyLayout.bytes(response.body()))
                    .setModRevision(Long.parseLong(tag.replace("\"", "")))
                    .setLease(Long.parseUnsignedLong(lease, 16));
        }
        return found.setHeader(RestMessages.header(Long.parseLong(revision.orElseThrow()))).build();
    }

    private RangeResponse list(RangeRequest range, Duration deadline) throws RestFailure {
        String options =
                "&limit=%d&revision=%d&keysOnly=%b"
                        .formatted(range.getLimit(), range.getRevision(), range.getKeysOnly());
        JsonNode page =
                json(
                        to("GET", "kv", selecting(range.getKey(), range.getRangeEnd()) + options),
                        deadline);
        return RestMessages.items(page)
                .setHeader(header(page))
                .setMore(page.has("continue"))
                .build();
    }

    private HttpRequest.Builder put(PutRequest put) {
        String query = put.getLease() == 0 ? "" : "?lease=" + hex(put.getLease());
        return to("PUT", "kv", "/" + put.getKey().toStringUtf8() + query)
                .PUT(HttpRequest.BodyPublishers.ofByteArray(put.getValue().toByteArray()));
    }

    private DeleteRangeResponse delete(DeleteRangeRequest delete, Duration deadline)
            throws RestFailure {
        JsonNode result =
                json(
                        to("DELETE", "kv", selecting(delete.getKey(), delete.getRangeEnd())),
                        deadline);
        return DeleteRangeResponse.newBuilder()
                .setHeader(header(result))
                .setDeleted(result.path("deleted").asLong())
                .build();
    }

    private TxnResponse txn(TxnRequest txn, Duration deadline) throws RestFailure {
        if (RestMessages.isConditionalPut(txn)) {
            long expected = txn.getCompare(0).getModRevision();
            HttpRequest.Builder put = put(txn.getSuccess(0).getRequestPut());
            put.header(
                    expected == 0 ? "if-none-match" : "if-match",
                    expected == 0 ? "*" : "\"" + expected + "\"");
            return Transactions.ofResponse(
                    PutResponse.newBuilder().setHeader(header(json(put, deadline))).build());
        }
        var body = HttpRequest.BodyPublishers.ofString(RestMessages.json(txn).toString());
        return RestMessages.response(txn, json(to("POST", "txn", "").POST(body), deadline));
    }

    /// The header of the response has the fencing token. A lock whose lease is even is given up by
    /// the gateway, with 409, and any other by the client.
    private LockResponse lock(LockRequest lock, Duration deadline) throws RestFailure {
        long millis = lock.getLease() % 2 == 0 ? deadline.toMillis() / 2 : 2 * deadline.toMillis();
        String path =
                "/%s?lease=%s&wait=%dms"
                        .formatted(lock.getName().toStringUtf8(), hex(lock.getLease()), millis);
        JsonNode held = json(to("POST", "locks", path), deadline);
        return LockResponse.newBuilder()
                .setHeader(RestMessages.header(held.path("token").asLong()))
                .setKey(KeyLayout.bytes(held.path("key").asText()))
                .build();
    }

    /// Whether the gateway answers a request that needs no store.
    boolean answers(Duration deadline) {
        try {
            var _ = send(HttpRequest.newBuilder(url.resolve("/version")), deadline);
            return true;
        } catch (RestFailure _) {
            return false;
        }
    }

    /// Watches for a time.
    ///
    /// @return empty if the gateway has not begun the watch
    Optional<WatchRecord> watch(WatchCreateRequest request, Duration duration) {
        String path = selecting(request.getKey(), request.getRangeEnd());
        String query =
                "&watch=1&from=%d&previous=%b"
                        .formatted(request.getStartRevision(), request.getPrevKv());
        var lines = new LineQueue(new ConcurrentLinkedQueue<>());
        var created = new AtomicLong();
        HttpResponse.BodyHandler<Void> reader =
                head -> {
                    if (head.statusCode() == 200) {
                        created.set(head.headers().firstValueAsLong("leme-revision").orElseThrow());
                    }
                    return HttpResponse.BodySubscribers.fromLineSubscriber(lines);
                };
        try {
            var _ = send(to("GET", "kv", path + query), reader, duration);
        } catch (RestFailure _) {
            // A watch ends by its cancellation, or by a fault.
        }
        if (created.get() == 0) {
            return Optional.empty();
        }
        var deliveries = RestMessages.deliveries(request, created.get(), List.copyOf(lines.events));
        return Optional.of(new WatchRecord(url + " over REST", request, deliveries));
    }

    private record LineQueue(Queue<RestMessages.EventLine> events)
            implements Flow.Subscriber<String> {
        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(String line) {
            events.add(new RestMessages.EventLine(System.nanoTime(), parse(line)));
        }

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onComplete() {}
    }

    private static String selecting(ByteString key, ByteString end) {
        return end.isEmpty()
                ? "/?key=" + key.toStringUtf8()
                : "/?prefix=" + RestMessages.prefix(key);
    }

    private HttpRequest.Builder to(String method, String collection, String rest) {
        return HttpRequest.newBuilder(url.resolve("/" + collection + "/" + namespace + rest))
                .method(method, HttpRequest.BodyPublishers.noBody());
    }

    private JsonNode json(HttpRequest.Builder request, Duration deadline) throws RestFailure {
        return json(send(request, deadline));
    }

    private static JsonNode json(HttpResponse<String> response) throws RestFailure {
        requireSuccess(response);
        return parse(response.body());
    }

    private static void requireSuccess(HttpResponse<String> response) throws RestFailure {
        int status = response.statusCode();
        String text = status + " " + response.body().strip();
        if (UNEXPECTED.contains(status)) {
            throw new IllegalStateException(response.request() + " was answered with " + text);
        }
        if (status != 200) {
            throw new RestFailure(
                    REFUSALS.getOrDefault(status, Code.UNKNOWN),
                    status == 410 ? "has been compacted: " + text : text);
        }
    }

    private HttpResponse<String> send(HttpRequest.Builder request, Duration deadline)
            throws RestFailure {
        return send(request, HttpResponse.BodyHandlers.ofString(UTF_8), deadline);
    }

    private <T> HttpResponse<T> send(
            HttpRequest.Builder request, HttpResponse.BodyHandler<T> reader, Duration deadline)
            throws RestFailure {
        var response =
                client.sendAsync(
                        request.header("authorization", "Bearer " + token).build(), reader);
        try {
            return response.get(deadline.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException broken) {
            throw new RestFailure(Code.UNAVAILABLE, broken.toString());
        } catch (TimeoutException _) {
            throw new RestFailure(Code.CANCELLED, "given up");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new RestFailure(Code.CANCELLED, "interrupted");
        } finally {
            response.cancel(true);
        }
    }

    /// A missing node for a line that a fault has cut short.
    private static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException _) {
            return MissingNode.getInstance();
        }
    }

    private static ResponseHeader header(JsonNode body) {
        return RestMessages.header(body.path("revision").asLong());
    }

    private static String hex(long lease) {
        return Long.toHexString(lease);
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
