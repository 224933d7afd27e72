package io.leme.machinery.meta.option;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.FieldError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The options of delete and deletecollection.
///
/// @param dryRun whether to skip the write and do everything else
/// @param preconditions conditions on the current object
/// @param gracePeriodSeconds never negative: as in Kubernetes, a negative value becomes 1
/// @param propagation empty for the default of the resource
/// @param ignoresReadErrors whether the client asks to delete a value that can't be read
public record ApiDeleteOptions(
        boolean dryRun,
        Preconditions preconditions,
        Optional<Long> gracePeriodSeconds,
        Optional<PropagationPolicy> propagation,
        boolean ignoresReadErrors) {
    private static final String IGNORE_READ_ERRORS =
            "ignoreStoreReadErrorWithClusterBreakingPotential";

    public static final ApiDeleteOptions DEFAULT =
            new ApiDeleteOptions(false, Preconditions.NONE, Optional.empty(), Optional.empty());

    /// The options of an ordinary deletion.
    public ApiDeleteOptions(
            boolean dryRun,
            Preconditions preconditions,
            Optional<Long> gracePeriodSeconds,
            Optional<PropagationPolicy> propagation) {
        this(dryRun, preconditions, gracePeriodSeconds, propagation, false);
    }

    /// @param uid required uid; an empty text accepts any
    /// @param resourceVersion required version; an empty text accepts any
    public ApiDeleteOptions(
            boolean dryRun,
            String uid,
            String resourceVersion,
            Optional<Long> gracePeriodSeconds,
            Optional<PropagationPolicy> propagation) {
        this(
                dryRun,
                new Preconditions(
                        Optional.of(uid).filter(Predicate.not(String::isEmpty)),
                        Optional.of(resourceVersion).filter(Predicate.not(String::isEmpty))),
                gracePeriodSeconds,
                propagation);
    }

    /// These options as a dry run.
    public ApiDeleteOptions withDryRun() {
        return new ApiDeleteOptions(true, preconditions, gracePeriodSeconds, propagation);
    }

    /// These options with a resourceVersion as precondition.
    public ApiDeleteOptions at(long resourceVersion) {
        Preconditions required =
                new Preconditions(preconditions.uid(), Optional.of(Long.toString(resourceVersion)));
        return new ApiDeleteOptions(dryRun, required, gracePeriodSeconds, propagation);
    }

    /// @throws ApiException Invalid if an option is set that applies to single objects only
    public void requireValidForCollection() {
        if (ignoresReadErrors) {
            throw ApiErrors.invalidOptions(
                    "DeleteOptions",
                    List.of(
                            FieldError.invalid(
                                    IGNORE_READ_ERRORS,
                                    true,
                                    "is not allowed with DELETECOLLECTION, try again"
                                            + " after removing the option")));
        }
    }

    /// The object that admission webhooks receive.
    public ObjectNode toObject() {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.put("kind", "DeleteOptions").put("apiVersion", "meta.k8s.io/v1");
        gracePeriodSeconds.ifPresent(seconds -> object.put("gracePeriodSeconds", seconds));
        preconditions.uid().ifPresent(uid -> object.withObject("/preconditions").put("uid", uid));
        preconditions
                .resourceVersion()
                .ifPresent(
                        each -> object.withObject("/preconditions").put("resourceVersion", each));
        propagation.ifPresent(policy -> object.put("propagationPolicy", policy.text()));
        if (dryRun) {
            object.putArray("dryRun").add("All");
        }
        return object;
    }

    /// Reads the options from the query, which is only valid when the request has no body.
    ///
    /// @throws ApiException BadRequest for unreadable values, Invalid
    public static ApiDeleteOptions fromQuery(QueryParameters query) {
        return new Sent(
                        query.all("dryRun"),
                        Preconditions.fromQuery(query),
                        query.number("gracePeriodSeconds"),
                        query.flag("orphanDependents"),
                        query.first("propagationPolicy"),
                        query.flag(IGNORE_READ_ERRORS).orElse(false))
                .checked();
    }

    /// Reads a decoded `DeleteOptions` object, whatever its group and version.
    ///
    /// @throws ApiException Invalid
    public static ApiDeleteOptions fromBody(ObjectNode body) {
        JsonNode grace = body.path("gracePeriodSeconds");
        JsonNode orphan = body.path("orphanDependents");
        JsonNode policy = body.path("propagationPolicy");
        return new Sent(
                        TextList.of(body.path("dryRun")),
                        Preconditions.fromBody(body.path("preconditions")),
                        grace.isNumber() ? Optional.of(grace.asLong()) : Optional.empty(),
                        orphan.isBoolean() ? Optional.of(orphan.asBoolean()) : Optional.empty(),
                        policy.isTextual() ? Optional.of(policy.asText()) : Optional.empty(),
                        body.path(IGNORE_READ_ERRORS).booleanValue())
                .checked();
    }

    /// The options as sent. A present value counts even if it is empty.
    private record Sent(
            List<String> dryRun,
            Preconditions preconditions,
            Optional<Long> grace,
            Optional<Boolean> orphan,
            Optional<String> policy,
            boolean ignoresReadErrors) {
        ApiDeleteOptions checked() {
            List<FieldError> errors = new ArrayList<>();
            policy.ifPresent(text -> checkPolicy(text, errors));
            boolean dry = WriteOptions.readDryRun(dryRun, errors);
            if (ignoresReadErrors) {
                refuseIf(policy.isPresent(), "propagationPolicy", errors);
                refuseIf(orphan.isPresent(), "orphanDependents", errors);
                refuseIf(grace.isPresent(), "gracePeriodSeconds", errors);
                refuseIf(!preconditions.equals(Preconditions.NONE), "preconditions", errors);
            }
            if (!errors.isEmpty()) {
                throw ApiErrors.invalidOptions("DeleteOptions", errors);
            }
            return new ApiDeleteOptions(
                    dry,
                    preconditions,
                    grace.map(seconds -> seconds < 0 ? 1 : seconds),
                    policy.flatMap(PropagationPolicy::of)
                            .or(() -> orphan.map(ApiDeleteOptions::ofOrphanDependents)),
                    ignoresReadErrors);
        }

        /// These options need the object, so they can't apply to one that is unreadable.
        private static void refuseIf(boolean set, String option, List<FieldError> errors) {
            if (set) {
                errors.add(
                        FieldError.invalid(
                                IGNORE_READ_ERRORS,
                                true,
                                "cannot be set together with ." + option));
            }
        }

        private void checkPolicy(String text, List<FieldError> errors) {
            if (orphan.isPresent()) {
                errors.add(
                        FieldError.invalid(
                                "propagationPolicy",
                                text,
                                "orphanDependents and deletionPropagation cannot be both set"));
            }
            if (PropagationPolicy.of(text).isEmpty()) {
                errors.add(
                        FieldError.notSupported(
                                "propagationPolicy",
                                text,
                                List.of("Foreground", "Background", "Orphan", "nil")));
            }
        }
    }

    private static PropagationPolicy ofOrphanDependents(boolean orphan) {
        return orphan ? PropagationPolicy.ORPHAN : PropagationPolicy.BACKGROUND;
    }
}
