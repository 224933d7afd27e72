package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.IntOrPercentValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.view.ApiEnum;
import io.leme.machinery.view.ClaimPhase;
import io.leme.machinery.view.PodManagementPolicy;
import io.leme.machinery.view.UpdateStrategy;
import java.util.List;

/// Stateful sets: few fields may change after creation, because their pods keep their volumes.
public final class StatefulSetRules extends WorkloadRules {
    private static final List<String> IMMUTABLE =
            List.of("volumeClaimTemplates", "serviceName", "podManagementPolicy");

    public StatefulSetRules() {
        super("StatefulSet");
    }

    @Override
    public void defaults(ObjectNode set) {
        super.defaults(set);
        for (JsonNode each : set.at("/spec/volumeClaimTemplates")) {
            if (each instanceof ObjectNode claim) {
                claim.put("kind", "PersistentVolumeClaim").put("apiVersion", "v1");
                ObjectNode status = claim.withObjectProperty("status");
                if (!status.has("phase")) {
                    status.put("phase", ClaimPhase.PENDING.text());
                }
            }
        }
    }

    @Override
    boolean invalidSelector(ValidatedField spec) {
        spec.errors().removeIf(error -> error.field().startsWith("spec.template."));
        spec.at("selector").invalid("");
        return false;
    }

    @Override
    void validateRollout(ValidatedField spec) {
        claimNames(spec);
        ValidatedField management = spec.at("podManagementPolicy");
        if (!management.text().isEmpty()
                && ApiEnum.of(PodManagementPolicy.class, management.value()).isEmpty()) {
            management.invalid("must be 'OrderedReady' or 'Parallel'");
        }
        ValidatedField strategy = spec.at("updateStrategy");
        ValidatedField rolling = strategy.at("rollingUpdate");
        if (strategy.at("type").is(UpdateStrategy.ON_DELETE)) {
            if (rolling.isPresent()) {
                rolling.invalid("only allowed for updateStrategy 'RollingUpdate'");
            }
        } else if (strategy.at("type").is(UpdateStrategy.ROLLING_UPDATE)) {
            rolling.at("partition").nonNegative();
            ValidatedField missing = rolling.at("maxUnavailable");
            if (missing.isPresent()) {
                IntOrPercentValidation.check(missing);
                if (IntOrPercentValidation.isZero(missing)) {
                    missing.invalid("cannot be 0");
                }
                IntOrPercentValidation.atMostAll(missing);
            }
        } else if (strategy.isPresent()) {
            strategy.invalid(internal(strategy), "must be 'RollingUpdate' or 'OnDelete'");
        }
    }

    @Override
    public void validateUpdate(ValidatedField set, ObjectNode current) {
        super.validateUpdate(set, current);
        for (String name : IMMUTABLE) {
            set.at("spec").at(name).requireSameAsIn(current.path("spec"));
        }
    }

    /// Each claim template becomes a volume of the pods, and errors name that volume.
    private static void claimNames(ValidatedField spec) {
        ValidatedField volumes = spec.at("template").at("spec").at("volumes");
        for (ValidatedField volume :
                volumes.with(spec.at("volumeClaimTemplates").value()).elements()) {
            ValidatedField name = volume.with(volume.at("metadata").value()).at("name");
            name.requireNonEmpty();
            name.validateIfNonEmpty(NameRules::dnsLabel);
        }
    }
}
