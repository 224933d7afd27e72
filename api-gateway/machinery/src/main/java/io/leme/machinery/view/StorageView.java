package io.leme.machinery.view;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.format.Quantity;
import java.math.BigDecimal;
import java.util.Set;
import java.util.stream.Collectors;

/// The fields that a claim and a volume both have, and by which they are matched.
public sealed interface StorageView permits ClaimView, VolumeView {
    /// The annotation that takes precedence over `storageClassName`.
    String BETA_CLASS = "volume.beta.kubernetes.io/storage-class";

    /// The annotation that says that a controller, not the user, has set the reference.
    String BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller";

    JsonNode tree();

    default JsonNode spec() {
        return tree().path("spec");
    }

    /// Empty for none.
    default String className() {
        JsonNode annotation = tree().path("metadata").path("annotations").path(BETA_CLASS);
        return annotation.asText(spec().path("storageClassName").asText(""));
    }

    default String attributesClassName() {
        return spec().path("volumeAttributesClassName").asText("");
    }

    /// Objects that an old Kubernetes stored have no mode.
    default String volumeMode() {
        return spec().path("volumeMode").asText("Filesystem");
    }

    default Set<String> accessModes() {
        return spec().path("accessModes")
                .valueStream()
                .map(JsonNode::asText)
                .collect(Collectors.toSet());
    }

    /// The quantity that a claim requests, or that a volume has.
    JsonNode size();

    default BigDecimal bytes() {
        return Quantity.amount(size().asText("0")).orElse(BigDecimal.ZERO);
    }
}
