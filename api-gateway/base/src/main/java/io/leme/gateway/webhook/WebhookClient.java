package io.leme.gateway.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.outbound.DialOptions;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.gateway.outbound.LostConnectionException;
import io.leme.gateway.outbound.OutboundClient;
import io.leme.gateway.outbound.OutboundRequest;
import io.leme.gateway.outbound.OutboundResponse;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.codec.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Posts reviews to one webhook.
public final class WebhookClient {

    private static final int OK = 200;
    private static final int LAST_SUCCESS = 206;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int FIRST_SERVER_ERROR = 500;
    private static final int UNAVAILABLE = 503;
    private static final int NOT_FOUND = 404;
    private static final int PREFIX = 200;

    private static final int MAX_RETRIES = 10;

    /// What client-go tells a webhook that has no timeout of its own.
    private static final String DEFAULT_QUERY = "timeout=30s";

    private final OutboundClient client;
    private final HttpUrl url;
    private final Supplier<DialOptions> options;
    private final AuthorizationHeader authorization;
    private final Predicate<HttpUrl> follows;
    private final long maxAnswerBytes;

    /// The credentials that the gateway sends with each call.
    @FunctionalInterface
    public interface AuthorizationHeader {
        /// Empty for no header.
        String value() throws IOException;
    }

    /// @param options asked for each call, because certificates are rotated
    /// @param follows whether a redirect to a URL is followed
    /// @param maxAnswerBytes of one answer
    public WebhookClient(
            OutboundClient client,
            HttpUrl url,
            Supplier<DialOptions> options,
            AuthorizationHeader authorization,
            Predicate<HttpUrl> follows,
            long maxAnswerBytes) {
        this.client = client;
        this.url = url;
        this.options = options;
        this.authorization = authorization;
        this.follows = follows;
        this.maxAnswerBytes = maxAnswerBytes;
    }

    /// Posts a review and returns the answer.
    ///
    /// @param query replaces that of the URL; empty for the default
    /// @throws WebhookCallException if there is no answer in time, or it is no JSON object with a
    ///   status of success
    public ObjectNode post(ObjectNode review, String query, Duration timeout)
            throws WebhookCallException, InterruptedException {
        byte[] answer = exchange(List.of(JsonText.compact(review)), query, timeout);
        try {
            return JsonText.parseStored(answer);
        } catch (IOException broken) {
            throw new WebhookCallException("the response is not a JSON object", broken);
        }
    }

    /// Posts JSON to a webhook whose answer has no content.
    ///
    /// @param json its parts
    /// @throws WebhookCallException if there is no answer with a status of success in time
    public void deliver(List<byte[]> json, Duration timeout)
            throws WebhookCallException, InterruptedException {
        var _ = exchange(json, "", timeout);
    }

    private byte[] exchange(List<byte[]> json, String query, Duration timeout)
            throws WebhookCallException, InterruptedException {
        HttpUrl target = target(url, query);
        try {
            OutboundRequest request =
                    new OutboundRequest("POST", target, List.of(), json, options.get())
                            .with("content-type", "application/json")
                            .with("accept", "application/json");
            String credentials = authorization.value();
            return read(
                    send(
                            credentials.isEmpty()
                                    ? request
                                    : request.with("authorization", credentials),
                            new WaitLimit(timeout)));
        } catch (IOException | IllegalArgumentException unreachable) {
            throw failure(target.toString(), unreachable);
        }
    }

    static HttpUrl target(HttpUrl url, String query) {
        return url.forRequest(query.isEmpty() ? DEFAULT_QUERY : query);
    }

    /// The failure of a call that has got no answer.
    static WebhookCallException failure(String target, Exception cause) {
        return new WebhookCallException(
                "Post \""
                        + target
                        + "\": "
                        + Objects.requireNonNullElse(
                                cause.getMessage(), cause.getClass().getSimpleName()),
                cause,
                cause instanceof LostConnectionException);
    }

    /// Like client-go, comes back when a busy server says so, if there is time for that.
    private OutboundResponse<byte[]> send(OutboundRequest request, WaitLimit limit)
            throws IOException, InterruptedException {
        for (int retries = 0; ; retries++) {
            OutboundResponse<byte[]> answer =
                    client.fetch(request, follows, limit.left(), maxAnswerBytes);
            boolean busy =
                    answer.status() == TOO_MANY_REQUESTS || answer.status() >= FIRST_SERVER_ERROR;
            Optional<Duration> pause =
                    retryAfter(answer).filter(each -> each.compareTo(limit.left()) < 0);
            if (!busy || pause.isEmpty() || retries == MAX_RETRIES) {
                return answer;
            }
            Thread.sleep(pause.get());
        }
    }

    private static Optional<Duration> retryAfter(OutboundResponse<?> answer) {
        return answer.field("retry-after")
                .filter(text -> text.matches("\\d{1,9}"))
                .map(text -> Duration.ofSeconds(Long.parseLong(text)));
    }

    private static byte[] read(OutboundResponse<byte[]> answer) throws WebhookCallException {
        if (answer.status() < OK || answer.status() > LAST_SUCCESS) {
            throw new WebhookCallException(
                    answer.status() == NOT_FOUND
                            ? "the server could not find the requested resource"
                            : "an error on the server (\""
                                    + text(answer.body())
                                    + "\") has prevented the request from succeeding: status "
                                    + answer.status(),
                    isTemporary(answer),
                    answer.status());
        }
        return answer.body();
    }

    /// Whether kube-apiserver would send a review again.
    private static boolean isTemporary(OutboundResponse<?> answer) {
        int status = answer.status();
        return status == TOO_MANY_REQUESTS
                || (status >= FIRST_SERVER_ERROR && status != UNAVAILABLE)
                || retryAfter(answer).filter(Duration::isPositive).isPresent();
    }

    /// The beginning of a body that says what is wrong.
    private static String text(byte[] body) {
        String text = new String(body, StandardCharsets.UTF_8).strip();
        return text.isEmpty() ? "unknown" : text.substring(0, Math.min(text.length(), PREFIX));
    }
}
