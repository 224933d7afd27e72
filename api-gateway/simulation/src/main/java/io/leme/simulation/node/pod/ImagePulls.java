package io.leme.simulation.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.JsonFields;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Gets the images that a container needs: those of the volumes that it mounts, and its own.
record ImagePulls(ContainerSpec spec, ContainerReport report, PodHost host, PodStep step) {
    /// A registry in the top-level domain that is reserved for names that don't exist.
    private static final Pattern INVALID_REGISTRY = Pattern.compile("[^/]*\\.invalid(:[0-9]+)?/.*");

    private static final String INVALID_NAME = "InvalidImageName";
    private static final String NEVER_PULL = "ErrImageNeverPull";
    private static final String FAILED = "ErrImagePull";
    private static final String BACKOFF = "ImagePullBackOff";

    static boolean isFailure(String waitingReason) {
        return List.of(INVALID_NAME, NEVER_PULL, FAILED, BACKOFF).contains(waitingReason);
    }

    /// Whether all images are there. If not, the status of the container says why.
    boolean areDone() {
        for (JsonNode volume : spec.pod().asPod().volumes()) {
            JsonNode image = volume.path("image");
            if (image.isObject()
                    && isMounted(volume)
                    && !pull(
                            image.path("reference").asText(""),
                            image.path("pullPolicy"),
                            Duration.ZERO,
                            "")) {
                return false;
            }
        }
        Duration delay = spec.stage(Stage.PULLED).orElse(Duration.ZERO);
        return pull(spec.image(), spec.json().path("imagePullPolicy"), delay, spec.fieldPath());
    }

    private boolean isMounted(JsonNode volume) {
        String name = volume.path("name").asText("");
        return JsonFields.find(spec.json().path("volumeMounts"), "name", name).isObject();
    }

    /// An image with the policy `Never` is taken to be on the node, as after `kind load`, unless
    /// its stage or its registry says otherwise.
    ///
    /// @param fieldPath of the events about the image
    private boolean pull(String image, JsonNode policy, Duration delay, String fieldPath) {
        Optional<String> problem = ImageReference.problem(image);
        if (problem.isPresent()) {
            refuse(INVALID_NAME, PodEvent.warning(fieldPath, "InspectFailed", problem.get()));
            return false;
        }
        boolean exists = Delays.isFinite(delay) && !INVALID_REGISTRY.matcher(image).matches();
        if (exists && (delay.isZero() || step.reached(host.startsAt().plus(delay)))) {
            return true;
        }
        String quoted = '"' + image + '"';
        if (policy.asText("").equals("Never")) {
            String message =
                    "Container image " + quoted + " is not present with pull policy of Never";
            refuse(NEVER_PULL, PodEvent.warning(fieldPath, NEVER_PULL, message));
        } else if (exists) {
            report.waitFor("ContainerCreating", "");
        } else {
            fail(quoted, fieldPath);
        }
        return false;
    }

    private void refuse(String reason, PodEvent cause) {
        report.waitFor(reason, cause.message());
        step.notices().add(cause);
        step.notices().add(PodEvent.warning(spec.fieldPath(), "Failed", "Error: " + reason));
    }

    /// Reports `ErrImagePull` in one step and `ImagePullBackOff` from the next on, so that a watch
    /// sees both.
    private void fail(String image, String fieldPath) {
        String cause = "failed to resolve reference " + image + ": not found";
        if (List.of(FAILED, BACKOFF).contains(report.waitingReason())) {
            String message = "Back-off pulling image " + image;
            report.waitFor(BACKOFF, message + ": " + FAILED + ": " + cause);
            step.notices().add(PodEvent.normal(fieldPath, "BackOff", message));
        } else {
            report.waitFor(FAILED, cause);
            String message = "Failed to pull image " + image + ": " + cause;
            step.notices().add(PodEvent.warning(fieldPath, "Failed", message));
        }
    }
}
