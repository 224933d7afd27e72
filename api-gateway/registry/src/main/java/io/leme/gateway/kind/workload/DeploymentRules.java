package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.IntOrPercentValidation;
import io.leme.gateway.kind.validation.SubresourceWrites;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.view.UpdateStrategy;

/// Deployments: their rollout strategy, and the progress deadline.
public final class DeploymentRules extends WorkloadRules {
    public DeploymentRules() {
        super("Deployment");
    }

    /// The generation counts changes of the annotations as well.
    @Override
    public void prepareForUpdate(ObjectNode deployment, ObjectNode current, String subresource) {
        ObjectMeta before = ObjectMeta.of(current);
        ObjectMeta meta = ObjectMeta.of(deployment);
        if (subresource.isEmpty() && !meta.annotations().equals(before.annotations())) {
            meta.setGeneration(before.generation() + 1);
        }
        if (subresource.equals("status")) {
            SubresourceWrites.restoreMetadata(deployment, current, "labels");
        }
    }

    @Override
    void validateRollout(ValidatedField spec) {
        ValidatedField strategy = spec.at("strategy");
        ValidatedField rolling = strategy.at("rollingUpdate");
        if (strategy.at("type").is(UpdateStrategy.ROLLING_UPDATE)) {
            rolling(rolling);
        } else if (!strategy.at("type").is(UpdateStrategy.RECREATE)) {
            unknownStrategy(strategy, UpdateStrategy.RECREATE, UpdateStrategy.ROLLING_UPDATE);
        } else if (rolling.isPresent()) {
            rolling.forbidden("may not be specified when strategy `type` is 'Recreate'");
        }
        ValidatedField deadline = spec.at("progressDeadlineSeconds");
        if (deadline.isPresent()) {
            deadline.nonNegative();
            if (deadline.number() <= spec.at("minReadySeconds").number()) {
                deadline.invalid("must be greater than minReadySeconds");
            }
        }
    }

    private static void rolling(ValidatedField rolling) {
        ValidatedField missing = rolling.at("maxUnavailable");
        ValidatedField more = rolling.at("maxSurge");
        IntOrPercentValidation.check(missing);
        IntOrPercentValidation.check(more);
        if (IntOrPercentValidation.isZero(missing) && IntOrPercentValidation.isZero(more)) {
            missing.invalid("may not be 0 when `maxSurge` is 0");
        }
        IntOrPercentValidation.atMostAll(missing);
    }
}
