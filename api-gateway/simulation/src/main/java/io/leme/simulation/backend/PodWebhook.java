package io.leme.simulation.backend;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.backend.SimulatedWebhook;
import io.leme.machinery.codec.JsonText;
import io.leme.simulation.config.SimulationSettings;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Simulates the webhook in a pod. It responds as an annotation specifies, and by default allows
/// the request unchanged.
///
/// @param annotated the pod, and then its workload
/// @param port of the pod
record PodWebhook(
        KubeObject service,
        List<KubeObject> annotated,
        int port,
        boolean strict,
        Consumer<String> notices)
        implements SimulatedWebhook {
    private static final int FORBIDDEN = 403;

    @Override
    public ObjectNode answer(Call call) throws IOException, InterruptedException {
        Optional<WebhookAnswer> annotation = annotation(call.name());
        ObjectNode review = call.review().objectNode().setAll(call.review());
        review.remove("request");
        ObjectNode response = review.putObject("response");
        response.set("uid", call.review().at("/request/uid"));
        if (annotation.isEmpty()) {
            warn(response, List.of(standIn(call)));
            succeed(call, response);
            return review;
        }
        switch (annotation.get()) {
            case WebhookAnswer.Allow allow -> allow(call, allow, response);
            case WebhookAnswer.Deny deny -> deny(call, deny, response);
            case WebhookAnswer.Fail(String message) -> throw new IOException(message);
            case WebhookAnswer.TimeOut _ -> {
                Thread.sleep(call.timeout());
                throw new IOException("context deadline exceeded");
            }
        }
        return review;
    }

    private Optional<WebhookAnswer> annotation(String webhook) throws IOException {
        for (KubeObject each : Stream.concat(annotated.stream(), Stream.of(service)).toList()) {
            try {
                Optional<WebhookAnswer> found =
                        each.annotation(WebhookAnswer.ANNOTATION)
                                .flatMap(text -> WebhookAnswer.find(text, webhook));
                if (found.isPresent()) {
                    return found;
                }
            } catch (IllegalArgumentException invalid) {
                throw new IOException(
                        "the annotation %s of %s is not valid: %s"
                                .formatted(WebhookAnswer.ANNOTATION, each, invalid.getMessage()),
                        invalid);
            }
        }
        return Optional.empty();
    }

    /// Reports that the simulation answers by default, or fails the call in a strict simulation.
    ///
    /// @return the text of the warning
    private String standIn(Call call) throws IOException {
        String cause = "service " + service.key() + " has only simulated pods";
        if (strict) {
            throw new IOException(
                    "connection refused: %s, and %s is set"
                            .formatted(cause, SimulationSettings.STRICT_FLAG));
        }
        String effect =
                call.phase() == Phase.CONVERSION
                        ? "conversion changes only the apiVersion"
                        : "webhook \"" + call.name() + "\" admits without a check";
        String doubt =
                new PodPorts(annotated.getFirst()).omits(port)
                        ? ", and they do not declare its target port " + port
                        : "";
        String message =
                "%s: %s%s (see the annotations %s and %s, and %s)"
                        .formatted(
                                effect,
                                cause,
                                doubt,
                                WebhookAnswer.ANNOTATION,
                                LocalPortList.ANNOTATION,
                                SimulationSettings.STRICT_FLAG);
        if (!call.review().at("/request/dryRun").asBoolean()) {
            notices.accept(message);
        }
        return message;
    }

    /// One annotation may stand for webhooks of all phases, of which only one can patch.
    private static void allow(Call call, WebhookAnswer.Allow allow, ObjectNode response) {
        succeed(call, response);
        if (call.phase() != Phase.CONVERSION) {
            warn(response, allow.warnings());
        }
        if (call.phase() == Phase.MUTATION
                && !allow.patch().isEmpty()
                && call.review().at("/request/object").isObject()) {
            response.put("patchType", "JSONPatch")
                    .put(
                            "patch",
                            Base64.getEncoder().encodeToString(JsonText.compact(allow.patch())));
        }
    }

    /// A conversion is not denied, so that objects can still be read.
    private static void deny(Call call, WebhookAnswer.Deny deny, ObjectNode response) {
        if (call.phase() == Phase.CONVERSION) {
            succeed(call, response);
            return;
        }
        warn(response, deny.warnings());
        response.put("allowed", false)
                .putObject("status")
                .put("code", FORBIDDEN)
                .put("reason", "Forbidden")
                .put("message", deny.message());
    }

    private static void succeed(Call call, ObjectNode response) {
        if (call.phase() != Phase.CONVERSION) {
            response.put("allowed", true);
            return;
        }
        JsonNode request = call.review().path("request");
        response.putObject("result").put("status", "Success");
        ArrayNode converted = response.putArray("convertedObjects");
        for (JsonNode each : request.path("objects")) {
            ObjectNode copy = each.deepCopy();
            converted.add(copy.set("apiVersion", request.path("desiredAPIVersion")));
        }
    }

    private static void warn(ObjectNode response, List<String> warnings) {
        warnings.forEach(response.putArray("warnings")::add);
    }
}
