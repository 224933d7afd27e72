package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.IntOrPercentValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.view.UpdateStrategy;
import java.util.List;
import java.util.Map;

/// Daemon sets: a rolling update either deletes the old pod of a node first (`maxUnavailable`) or
/// creates the new one first (`maxSurge`), not both. The generation of the template is kept in an
/// annotation, as the former field `templateGeneration` is deprecated.
public final class DaemonSetRules extends WorkloadRules {
    private static final String TEMPLATE_GENERATION = "deprecated.daemonset.template.generation";
    private static final String TEMPLATE = "/spec/template";

    public DaemonSetRules() {
        super("DaemonSet");
    }

    /// The writer owns the annotation, as in Kubernetes.
    @Override
    public void defaults(ObjectNode set) {
        super.defaults(set);
        write(set, templateGeneration(set));
    }

    @Override
    public void prepareForCreate(ObjectNode set) {
        write(set, Math.max(1, templateGeneration(set)));
    }

    @Override
    public void prepareForUpdate(ObjectNode set, ObjectNode current, String subresource) {
        boolean changed = !set.at(TEMPLATE).equals(current.at(TEMPLATE));
        long before = templateGeneration(current);
        if (changed || before > 0) {
            write(set, changed ? before + 1 : before);
        }
    }

    private static long templateGeneration(ObjectNode set) {
        Map<String, String> annotations = ObjectMeta.of(set).annotations();
        try {
            return Long.parseLong(annotations.getOrDefault(TEMPLATE_GENERATION, "0"));
        } catch (NumberFormatException none) {
            return 0;
        }
    }

    private static void write(ObjectNode set, long templateGeneration) {
        ObjectMeta.of(set)
                .writable()
                .withObjectProperty("annotations")
                .put(TEMPLATE_GENERATION, Long.toString(templateGeneration));
    }

    /// The template is validated all the same.
    @Override
    boolean invalidSelector(ValidatedField spec) {
        return true;
    }

    @Override
    void validateRollout(ValidatedField spec) {
        ValidatedField strategy = spec.at("updateStrategy");
        if (strategy.at("type").is(UpdateStrategy.ROLLING_UPDATE)) {
            rolling(strategy.at("rollingUpdate"));
        } else if (!strategy.at("type").is(UpdateStrategy.ON_DELETE)) {
            unknownStrategy(strategy, UpdateStrategy.ROLLING_UPDATE, UpdateStrategy.ON_DELETE);
        }
    }

    private static void rolling(ValidatedField rolling) {
        ValidatedField missing = rolling.at("maxUnavailable");
        ValidatedField more = rolling.at("maxSurge");
        for (ValidatedField each : List.of(missing, more)) {
            IntOrPercentValidation.check(each);
            IntOrPercentValidation.atMostAll(each);
        }
        boolean noneMissing = IntOrPercentValidation.isZero(missing);
        boolean noneMore = IntOrPercentValidation.isZero(more);
        if (!noneMissing && !noneMore) {
            more.invalid("may not be set when maxUnavailable is non-zero");
        } else if (noneMissing && noneMore) {
            missing.required("cannot be 0 when maxSurge is 0");
        }
    }
}
