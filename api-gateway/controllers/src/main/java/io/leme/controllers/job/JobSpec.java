package io.leme.controllers.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.view.ApiEnum;
import io.leme.machinery.view.CompletionMode;
import java.util.OptionalInt;
import java.util.OptionalLong;

/// The spec of a Job, without its template.
///
/// @param completions empty for a work queue, where the first success ends the creation of pods
/// @param replacesTerminating whether a pod counts as failed as soon as it is being deleted
record JobSpec(
        int parallelism,
        OptionalInt completions,
        boolean indexed,
        boolean suspended,
        int backoffLimit,
        OptionalInt backoffLimitPerIndex,
        OptionalInt maxFailedIndexes,
        OptionalLong activeDeadlineSeconds,
        boolean replacesTerminating,
        JsonNode failureRules,
        JsonNode successRules) {

    private enum PodReplacementPolicy implements ApiEnum {
        TERMINATING_OR_FAILED,
        FAILED
    }

    static JobSpec of(JsonNode spec) {
        JsonNode deadline = spec.path("activeDeadlineSeconds");
        return new JobSpec(
                spec.path("parallelism").asInt(),
                optional(spec.path("completions")),
                CompletionMode.INDEXED.is(spec.path("completionMode")),
                spec.path("suspend").asBoolean(),
                spec.path("backoffLimit").asInt(),
                optional(spec.path("backoffLimitPerIndex")),
                optional(spec.path("maxFailedIndexes")),
                deadline.isNumber() ? OptionalLong.of(deadline.asLong()) : OptionalLong.empty(),
                !PodReplacementPolicy.FAILED.is(spec.path("podReplacementPolicy"))
                        && !spec.has("podFailurePolicy"),
                spec.path("podFailurePolicy").path("rules"),
                spec.path("successPolicy").path("rules"));
    }

    /// All indexes are below this; 0 for a job that is not indexed.
    int indexCount() {
        return indexed ? completions.orElse(0) : 0;
    }

    private static OptionalInt optional(JsonNode number) {
        return number.isNumber() ? OptionalInt.of(number.asInt()) : OptionalInt.empty();
    }
}
