package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.LabelSelectorValidation;
import io.leme.gateway.kind.validation.RuleTable;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.view.CompletionMode;
import java.util.List;
import java.util.Map;

/// Jobs: by default they select their pods by a label with their own uid.
public record JobRules(Features features) implements KindRules {
    private static final String UID = "controller-uid";
    private static final String NAME = "job-name";

    /// Labels without a prefix are kept for older clients.
    private static final List<String> PREFIXES = List.of("batch.kubernetes.io/", "");

    private static final List<String> IMMUTABLE =
            List.of(
                    "completions",
                    "selector",
                    "template",
                    "completionMode",
                    "podFailurePolicy",
                    "backoffLimitPerIndex",
                    "managedBy",
                    "successPolicy");

    @Override
    public void defaults(ObjectNode job) {
        PodSpecDefaults.defaults(job.at("/spec/template/spec"));
        labelLikeTemplate(job);
    }

    @Override
    public void prepareForCreate(ObjectNode job) {
        if (job.at("/spec/manualSelector").asBoolean(false)) {
            return;
        }
        ObjectMeta meta = ObjectMeta.of(job);
        ObjectNode spec = job.withObjectProperty("spec");
        ObjectNode labels =
                spec.withObjectProperty("template")
                        .withObjectProperty("metadata")
                        .withObjectProperty("labels");
        for (String prefix : PREFIXES) {
            putIfAbsent(labels, prefix + UID, meta.uid());
            putIfAbsent(labels, prefix + NAME, meta.name());
        }
        ObjectNode selected = spec.withObjectProperty("selector").withObjectProperty("matchLabels");
        putIfAbsent(selected, PREFIXES.getFirst() + UID, meta.uid());
        labelLikeTemplate(job);
    }

    private static void putIfAbsent(ObjectNode labels, String key, String value) {
        if (!labels.has(key)) {
            labels.put(key, value);
        }
    }

    private static void labelLikeTemplate(ObjectNode job) {
        JsonNode labels = job.at("/spec/template/metadata/labels");
        if (ObjectMeta.of(job).labels().isEmpty() && labels.isObject() && !labels.isEmpty()) {
            ObjectMeta.of(job).writable().set("labels", labels.deepCopy());
        }
    }

    /// A writer who leaves the selector to the server can't choose other pods by it, nor set the
    /// labels that it needs to other values.
    @Override
    public void validateCreate(ValidatedField job) {
        ValidatedField spec = job.at("spec");
        if (spec.at("manualSelector").isTrue()) {
            return;
        }
        ObjectMeta meta = ObjectMeta.of(job.tree());
        ObjectNode generated = JsonNodeFactory.instance.objectNode();
        ValidatedField metadata = spec.at("template").at("metadata");
        for (String prefix : PREFIXES) {
            generated.put(prefix + UID, meta.uid()).put(prefix + NAME, meta.name());
        }
        for (Map.Entry<String, JsonNode> each : generated.properties()) {
            ValidatedField label = metadata.at("labels").key(each.getKey());
            if (!label.value().equals(each.getValue())) {
                label.with(metadata.at("labels").value())
                        .invalid("must be '" + each.getValue().asText() + "'");
            }
        }
        if (!LabelSelectorValidation.matches(spec.at("selector").value(), generated)) {
            spec.at("selector").invalid("`selector` not auto-generated");
        }
    }

    @Override
    public String unsupportedField(String label) {
        return "field label \"" + label + "\" not supported for Job";
    }

    @Override
    public String deletionWarning() {
        return "child pods are preserved by default when jobs are deleted; set "
                + "propagationPolicy=Background to remove them or set propagationPolicy=Orphan to "
                + "suppress this warning";
    }

    @Override
    public void validate(ValidatedField job) {
        ValidatedField spec = job.at("spec");
        content(spec);
        if (!LabelSelectorValidation.matches(
                spec.at("selector").value(), spec.value().at("/template/metadata/labels"))) {
            spec.at("template")
                    .at("metadata")
                    .at("labels")
                    .invalid("`selector` does not match template `labels`");
        }
    }

    /// Validation that also applies to the job template of a cron job.
    static void content(ValidatedField spec) {
        RuleTable.check("job-spec", spec);
        JobPolicyValidation.check(spec);
    }

    @Override
    public void validateStatus(ValidatedField job, ObjectNode current) {
        JobStatusValidation.check(job, current);
    }

    /// While a job is suspended and has no pods, a queue may still change where they run and what
    /// they request.
    @Override
    public void validateUpdate(ValidatedField job, ObjectNode current) {
        JsonNode before = current.path("spec");
        ValidatedField spec = job.at("spec");
        boolean suspended = before.path("suspend").asBoolean(false);
        JsonNode status = current.path("status");
        boolean started = status.hasNonNull("startTime");
        boolean idle =
                suspended
                        && status.path("active").asInt() == 0
                        && (!started
                                || JobStatusValidation.conditions(status).contains("Suspended"));
        boolean moves =
                features.enabled(FeatureGate.MUTABLE_SCHEDULING_DIRECTIVES_FOR_SUSPENDED_JOBS)
                        ? idle
                        : suspended && !started;
        boolean resizes =
                idle && features.enabled(FeatureGate.MUTABLE_POD_RESOURCES_FOR_SUSPENDED_JOBS);
        ValidatedField pod = spec.at("template").at("spec");
        boolean samePod =
                fixedPart(pod.value(), moves, resizes)
                        .equals(fixedPart(before.at("/template/spec"), moves, resizes));
        if (resizes && !samePod) {
            pod.invalid("field is immutable");
        }
        boolean templateMayDiffer = resizes || (moves && samePod);
        for (String field : IMMUTABLE) {
            boolean movable =
                    (templateMayDiffer && field.equals("template"))
                            || (field.equals("completions") && isElastic(spec.value()));
            if (!movable && !spec.at(field).value().equals(before.path(field))) {
                boolean indexed =
                        field.equals("completions")
                                && spec.at("completionMode").is(CompletionMode.INDEXED);
                spec.at(field)
                        .invalid(
                                indexed
                                        ? "can only be modified in tandem with spec.parallelism"
                                        : "field is immutable");
            }
        }
    }

    /// The completions of an indexed job may change together with its parallelism.
    static boolean isElastic(JsonNode spec) {
        return CompletionMode.INDEXED.is(spec.path("completionMode"))
                && spec.path("completions").equals(spec.path("parallelism"));
    }

    private static JsonNode fixedPart(JsonNode podSpec, boolean moves, boolean resizes) {
        ObjectNode rest =
                PodUpdateValidation.without(
                        podSpec,
                        moves ? List.of("tolerations", "schedulingGates") : List.of(),
                        resizes ? List.of("resources") : List.of());
        if (moves) {
            PodUpdateValidation.removeNodeChoice(rest);
        }
        return rest;
    }
}
