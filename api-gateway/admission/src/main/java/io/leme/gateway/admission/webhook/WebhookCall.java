package io.leme.gateway.admission.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionAudit;
import io.leme.gateway.admission.match.RequestVariables;
import io.leme.gateway.telemetry.AdmissionMetrics.Outcome;
import io.leme.gateway.telemetry.AdmissionMetrics.WebhookLabels;
import io.leme.gateway.webhook.WebhookCallException;
import io.leme.machinery.audit.AuditLevel;
import io.leme.machinery.backend.SimulatedWebhook;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.syntax.GoBase64;
import io.leme.machinery.meta.RandomUuid;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One call of an admission webhook, with the checks of its answer, its metrics and its audit
/// annotations.
///
/// @param position of the webhook in the keys of annotations, such as `round_0_index_1`
record WebhookCall(
        AdmissionWebhook webhook,
        Type type,
        String position,
        WebhookContext context,
        AdmissionAudit audit) {
    private static final Logger LOG = LoggerFactory.getLogger(WebhookCall.class);
    private static final String REVIEW = "AdmissionReview";
    private static final String ANNOTATIONS = ".webhook.admission.k8s.io";
    private static final int OK = 200;

    /// Go writes an empty list as `null`.
    private static final Pattern NO_OPERATIONS = Pattern.compile("\\s*(\\[\\s*]|null)\\s*");

    /// The plugin that calls.
    enum Type {
        MUTATING("admit", "failed-open.mutation", SimulatedWebhook.Phase.MUTATION),
        VALIDATING("validating", "failed-open.validating", SimulatedWebhook.Phase.VALIDATION);

        private final String metricLabel;
        private final String failedOpen;
        private final SimulatedWebhook.Phase phase;

        Type(String metricLabel, String failedOpen, SimulatedWebhook.Phase phase) {
            this.metricLabel = metricLabel;
            this.failedOpen = failedOpen;
            this.phase = phase;
        }
    }

    /// A JSON patch, and its text.
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Patch(ObjectPatch operations, byte[] text) {}

    static String position(int round, int index) {
        return "round_" + round + "_index_" + index;
    }

    /// Asks the webhook whether the request may go on.
    ///
    /// @param patcher applies the patch of a mutating webhook, and tells whether that has changed
    ///   the object
    /// @return whether the object was changed
    /// @throws io.leme.machinery.meta.status.ApiException if it refuses the request, or if it can't
    ///   be called and fails closed
    boolean run(
            RequestVariables variables, Consumer<String> warnings, Predicate<ObjectPatch> patcher) {
        long start = context.metrics().nanoTime();
        Outcome outcome = Outcome.INTERNAL_ERROR;
        int code = 0;
        boolean changed = false;
        try {
            JsonNode response = ask(variables, warnings);
            if (!response.path("allowed").booleanValue()) {
                ApiException refusal = WebhookRefusal.of(webhook.name(), response.path("status"));
                outcome = Outcome.REFUSED;
                code = refusal.status().code();
                throw refusal;
            }
            Optional<Patch> patch = type == Type.MUTATING ? patch(response) : Optional.empty();
            changed = patch.isPresent() && patcher.test(patch.get().operations());
            patch.ifPresent(this::annotate);
            outcome = Outcome.ALLOWED;
            code = OK;
        } catch (WebhookCallException failure) {
            outcome = webhook.failsOpen() ? Outcome.FAILED_OPEN : Outcome.FAILED_CLOSED;
            code = failure.status();
            fail(failure);
        } finally {
            var labels =
                    new WebhookLabels(
                            webhook.name(),
                            type.metricLabel,
                            variables.attributes().path("operation").asText());
            context.metrics()
                    .webhookCalled(
                            labels,
                            outcome,
                            code,
                            Duration.ofNanos(context.metrics().nanoTime() - start));
            if (type == Type.MUTATING && audit.isEnabled()) {
                audit.add("mutation" + ANNOTATIONS, position, names().put("mutated", changed));
            }
        }
        return changed;
    }

    private JsonNode ask(RequestVariables variables, Consumer<String> warnings)
            throws WebhookCallException {
        if (variables.isDryRun() && !webhook.supportsDryRun()) {
            throw ApiErrors.badRequest(
                    "admission webhook \"" + webhook.name() + "\" does not support dry run");
        }
        String uid = RandomUuid.of(context.random()).toString();
        JsonNode response = response(post(variables, uid), uid, type == Type.MUTATING);
        audit.addAll(webhook.name(), response.path("auditAnnotations"));
        response.path("warnings").forEach(each -> warnings.accept(each.asText("")));
        return response;
    }

    private void fail(WebhookCallException failure) {
        String text = "failed calling webhook \"" + webhook.name() + "\": " + failure.getMessage();
        if (!webhook.failsOpen()) {
            throw ApiErrors.internal(text);
        }
        LOG.warn("The request is allowed, because failurePolicy is Ignore: {}", text);
        audit.add(type.failedOpen + ANNOTATIONS, position, webhook.name());
    }

    private ObjectNode names() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("configuration", webhook.configuration())
                .put("webhook", webhook.name());
    }

    /// A patch shows the content of the object, so it is recorded only with that.
    private void annotate(Patch patch) {
        if (!audit.annotations().level().isAtLeast(AuditLevel.REQUEST)) {
            return;
        }
        ObjectNode value = names();
        ArrayNode operations = value.putArray("patch");
        try {
            for (JsonNode each : JsonText.parseAny(patch.text())) {
                Map<String, JsonNode> sorted = new TreeMap<>();
                each.forEachEntry(sorted::put);
                operations.addObject().setAll(sorted);
            }
        } catch (IOException e) {
            LOG.warn(
                    "The patch of the webhook {} is not audited: {}", webhook.name(), e.toString());
            return;
        }
        audit.add("patch" + ANNOTATIONS, position, value.put("patchType", "JSONPatch"));
    }

    private ObjectNode post(RequestVariables variables, String uid) throws WebhookCallException {
        ObjectNode review = JsonNodeFactory.instance.objectNode();
        review.put("kind", REVIEW).put("apiVersion", apiVersion());
        ObjectNode request = review.putObject("request");
        request.put("uid", uid);
        request.setAll(variables.attributes());
        request.set("object", variables.object());
        request.set("oldObject", variables.oldObject());
        String query = "timeout=" + webhook.timeout().toSeconds() + "s";
        try {
            return webhook.client()
                    .post(
                            new SimulatedWebhook.Call(
                                    webhook.name(), type.phase, review, webhook.timeout()),
                            query);
        } catch (WebhookCallException failure) {
            throw failure.within("failed to call webhook");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw ApiErrors.timeout("request did not complete within requested timeout");
        }
    }

    private String apiVersion() {
        return "admission.k8s.io/" + webhook.reviewVersion();
    }

    /// Checks the answer as kube-apiserver does; answers of `v1beta1` need neither type nor uid.
    private JsonNode response(ObjectNode review, String uid, boolean mutating)
            throws WebhookCallException {
        JsonNode response = review.path("response");
        if (!response.isObject()) {
            throw invalid("webhook response was absent");
        }
        if (response.hasNonNull("allowed") && !response.get("allowed").isBoolean()) {
            throw invalid("response.allowed is not a boolean");
        }
        if (webhook.reviewVersion().equals("v1")) {
            String got =
                    review.path("apiVersion").asText("")
                            + ", Kind="
                            + review.path("kind").asText("");
            String expected = apiVersion() + ", Kind=" + REVIEW;
            if (!got.equals(expected)) {
                throw invalid("expected webhook response of " + expected + ", got " + got);
            }
            String answered = response.path("uid").asText("");
            if (!answered.equals(uid)) {
                throw invalid("expected response.uid=\"" + uid + "\", got \"" + answered + "\"");
            }
            checkPatch(response, mutating);
        }
        return response;
    }

    private static void checkPatch(JsonNode response, boolean mutating)
            throws WebhookCallException {
        boolean patched = !response.path("patch").asText("").isEmpty();
        boolean typed = response.hasNonNull("patchType");
        if (!mutating && (patched || typed)) {
            throw invalid(
                    "validating webhook may not return response."
                            + (patched ? "patch" : "patchType"));
        }
        if (patched && !typed) {
            throw invalid("webhook returned response.patch but not response.patchType");
        }
        if (!patched && typed) {
            throw invalid("webhook returned response.patchType but not response.patch");
        }
        if (typed && response.path("patchType").asText("").isEmpty()) {
            throw invalid("webhook returned invalid response.patchType of \"\"");
        }
    }

    /// Read only after the request is allowed, so that a refusal with a wrong patch stays one where
    /// the webhook fails open.
    private Optional<Patch> patch(JsonNode response) throws WebhookCallException {
        String encoded = response.path("patch").asText("");
        if (encoded.isEmpty()) {
            return Optional.empty();
        }
        Patch patch;
        try {
            byte[] text = Base64.getDecoder().decode(GoBase64.canonical(encoded));
            if (NO_OPERATIONS.matcher(new String(text, StandardCharsets.UTF_8)).matches()) {
                return Optional.empty();
            }
            patch = new Patch(PatchReader.readJsonPatch(text), text);
        } catch (ParseException broken) {
            throw undecodable(broken.getMessage());
        } catch (ApiException wrong) {
            wrong.throwIfBusy();
            // Go decodes any list of objects, and fails only when it applies them.
            if (!wrong.is(StatusReason.BAD_REQUEST)) {
                throw ApiErrors.internal(wrong.status().message());
            }
            throw undecodable(wrong.status().message());
        }
        String named = response.path("patchType").asText("");
        if (webhook.reviewVersion().equals("v1") && !named.equals("JSONPatch")) {
            throw new WebhookCallException("unsupported patch type \"" + named + "\"");
        }
        return Optional.of(patch);
    }

    private static WebhookCallException invalid(String why) {
        return new WebhookCallException("received invalid webhook response: " + why);
    }

    private static WebhookCallException undecodable(@Nullable String why) {
        return new WebhookCallException("received undecodable patch in webhook response: " + why);
    }
}
