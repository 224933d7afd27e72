package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionAudit;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.gateway.webhook.ReviewCache;
import io.leme.gateway.webhook.ReviewWebhook;
import io.leme.gateway.webhook.WebhookCallException;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Asks a webhook, with an `ImageReview`, whether a pod may use its images.
public final class ImagePolicyWebhook implements AdmissionPlugin {
    private static final Logger LOG = LoggerFactory.getLogger(ImagePolicyWebhook.class);
    private static final String AUDIT_PREFIX = "imagepolicywebhook.image-policy.k8s.io";

    private final Backend backend;
    private final ReviewCache answers;

    /// @param allowedTtl how long an answer that allows the images is kept
    /// @param failsOpen whether pods are allowed while the webhook can't be called
    public record Backend(
            ReviewWebhook webhook, Duration allowedTtl, Duration deniedTtl, boolean failsOpen) {}

    public ImagePolicyWebhook(Backend backend, LongSupplier nanoTime) {
        this.backend = backend;
        this.answers = new ReviewCache(nanoTime);
    }

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        boolean ephemeral =
                request.subresource().equals("ephemeralcontainers")
                        && request.resource().groupResource().equals(PodAdmission.PODS);
        if (pod == null || !(ephemeral || PodAdmission.isAbout(request))) {
            return;
        }
        JsonNode status;
        try {
            status =
                    status(
                            spec(
                                    pod,
                                    request.namespace(),
                                    ephemeral
                                            ? List.of("ephemeralContainers")
                                            : List.of("containers", "initContainers")));
        } catch (WebhookCallException failure) {
            // A client must not bring the failure about by a short timeout of its request.
            if (Thread.currentThread().isInterrupted()) {
                throw ApiErrors.timeout("request did not complete within requested timeout");
            }
            if (!backend.failsOpen()) {
                throw PodAdmission.forbidden(pod, String.valueOf(failure.getMessage()));
            }
            LOG.warn(
                    "The images of a pod are allowed, because defaultAllow is set: {}",
                    failure.getMessage());
            AdmissionAudit.current().add(AUDIT_PREFIX, "failed-open", "true");
            return;
        }
        AdmissionAudit.current().addAll(AUDIT_PREFIX, status.path("auditAnnotations"));
        if (!status.path("allowed").booleanValue()) {
            String reason = status.path("reason").asText("");
            throw PodAdmission.forbidden(
                    pod,
                    reason.isEmpty()
                            ? "one or more images rejected by webhook backend"
                            : "image policy webhook backend denied one or more images: " + reason);
        }
    }

    /// @param lists of the containers whose images are reviewed
    private static ObjectNode spec(ObjectNode pod, String namespace, List<String> lists) {
        ObjectNode spec = pod.objectNode();
        for (String list : lists) {
            for (JsonNode container : pod.path("spec").path(list)) {
                spec.withArrayProperty("containers")
                        .addObject()
                        .put("image", container.path("image").asText(""));
            }
        }
        pod.at("/metadata/annotations")
                .propertyStream()
                .filter(each -> each.getKey().contains(".image-policy.k8s.io/"))
                .sorted(Map.Entry.comparingByKey())
                .forEach(each ->
                        spec.withObjectProperty("annotations").set(each.getKey(), each.getValue()));
        return spec.put("namespace", namespace);
    }

    private JsonNode status(ObjectNode spec) throws WebhookCallException {
        Optional<JsonNode> known = answers.find(spec);
        if (known.isPresent()) {
            return known.get();
        }
        JsonNode status = backend.webhook().status("imagepolicy.k8s.io", "ImageReview", spec);
        answers.add(
                spec,
                status,
                status.path("allowed").booleanValue() ? backend.allowedTtl() : backend.deniedTtl());
        return status;
    }
}
