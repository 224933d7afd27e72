package io.leme.controllers.scheduler.device;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import java.util.List;
import java.util.stream.Stream;

/// The changes to write to the claims of a pod before it is bound.
public record DevicePlan(KubeObject pod, List<Step> steps) {
    /// The step for one claim.
    public sealed interface Step {
        KubeObject claim();

        JsonNode allocation();
    }

    /// Adds the pod to the consumers of a claim that has this allocation, or gets it from an
    /// earlier plan.
    record Reserve(KubeObject claim, JsonNode allocation) implements Step {}

    /// Gives a claim its devices, and its first consumer.
    record Allocate(KubeObject claim, JsonNode allocation) implements Step {}

    /// Creates the claim for the extended resources, and allocates it.
    record Create(KubeObject claim, JsonNode allocation, JsonNode mappings) implements Step {}

    /// The steps that take devices.
    Stream<Step> allocating() {
        return steps.stream().filter(step -> !(step instanceof Reserve));
    }
}
