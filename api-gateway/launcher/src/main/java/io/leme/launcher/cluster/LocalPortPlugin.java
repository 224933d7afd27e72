package io.leme.launcher.cluster;

import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.MutationRounds;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.simulation.backend.LocalPortAdmission;
import io.leme.simulation.backend.LocalPortSeal;

/// Runs the simulation's [LocalPortAdmission] in the gateway's admission chain.
record LocalPortPlugin(LocalPortAdmission rules) implements AdmissionPlugin {
    private static final Action EVERYTHING = new Action.OnResource("*", "*", "*", "", "", "");

    LocalPortPlugin(Authorizer authorizer, LocalPortSeal seal) {
        this(
                new LocalPortAdmission(
                        user -> authorizer.decide(user, EVERYTHING) instanceof Decision.Allowed,
                        seal));
    }

    @Override
    public void mutate(AdmissionRequest request, MutationRounds rounds) {
        if (!rounds.isSecond()) {
            rules.mutate(write(request));
        }
    }

    @Override
    public void validate(AdmissionRequest request) {
        rules.validate(write(request));
    }

    private static LocalPortAdmission.Write write(AdmissionRequest request) {
        return new LocalPortAdmission.Write(
                request.resource(),
                request.kind(),
                request.namespace(),
                request.name(),
                request.object(),
                request.oldObject(),
                request.requester(),
                request.warnings());
    }
}
