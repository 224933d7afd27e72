package io.leme.gateway.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/// Asks a webhook for the status of token reviews or access reviews. After a temporary failure it
/// tries again, with the pauses of kube-apiserver.
///
/// Thread-safe.
public final class ReviewWebhook {
    /// The longest time that a review may take.
    public static final Duration MAX_TIMEOUT = Duration.ofSeconds(30);

    private static final int MAX_ATTEMPTS = 5;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);

    /// Tokens are reviewed before the limit of concurrent requests applies.
    private static final int MAX_CALLS = 1024;

    private static final ScopedValue<Boolean> MAY_CALL = ScopedValue.newInstance();

    private final Semaphore calls = new Semaphore(MAX_CALLS);
    private final WebhookClient client;
    private final String version;
    private final Duration timeout;
    private final Duration firstPause;

    /// @param version of the reviews, `v1` or `v1beta1`
    /// @param timeout for all attempts together
    public ReviewWebhook(WebhookClient client, String version, Duration timeout) {
        this(client, version, timeout, FIRST_PAUSE);
    }

    /// @param firstPause before the second attempt; later ones are longer
    public ReviewWebhook(
            WebhookClient client, String version, Duration timeout, Duration firstPause) {
        this.firstPause = firstPause;
        this.client = client;
        this.version = version;
        this.timeout = timeout;
    }

    public String version() {
        return version;
    }

    /// Does work that may use only cached answers. It gets an `ApiException` where it needs a call.
    public static void withoutCalls(Runnable work) {
        ScopedValue.where(MAY_CALL, false).run(work);
    }

    /// Posts a review, and returns the `status` of the answer.
    public JsonNode status(String group, String kind, ObjectNode spec) throws WebhookCallException {
        if (!MAY_CALL.orElse(true)) {
            throw ApiErrors.retryLater("the webhook's answer is not cached");
        }
        ObjectNode review =
                spec.objectNode().put("kind", kind).put("apiVersion", group + "/" + version);
        review.putObject("metadata");
        review.set("spec", spec);
        if (!calls.tryAcquire()) {
            throw new WebhookCallException("too many reviews are waiting for the webhook");
        }
        try {
            return post(review).path("status");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new WebhookCallException("context canceled", stopped);
        } finally {
            calls.release();
        }
    }

    private ObjectNode post(ObjectNode review) throws WebhookCallException, InterruptedException {
        var limit = new WaitLimit(timeout);
        Duration left = timeout;
        Duration pause = firstPause;
        for (int attempt = 1; ; attempt++) {
            try {
                return client.post(review, "", left);
            } catch (WebhookCallException failure) {
                left = limit.left().minus(pause);
                if (!failure.isTemporary() || attempt == MAX_ATTEMPTS || !left.isPositive()) {
                    throw failure;
                }
            }
            Thread.sleep(pause);
            pause = pause.plus(pause.dividedBy(2));
        }
    }
}
