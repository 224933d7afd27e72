package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.view.ApiEnum;
import io.leme.machinery.view.ConditionStatus;
import java.time.InstantSource;
import java.util.List;

/// API services: the server of a group and version. Those without a `service` stand for what the
/// gateway serves itself, and are available as soon as they exist.
public final class ApiServiceRules implements KindRules {
    private static final int HIGHEST_GROUP = 20_000;
    private static final int HIGHEST_VERSION = 1000;
    private static final int HIGHEST_PORT = 65_535;
    private static final List<String> STATES = ApiEnum.texts(ConditionStatus.values());

    private final InstantSource clock;

    public ApiServiceRules(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public void prepareForCreate(ObjectNode api) {
        if (!api.at("/spec/service").isObject()) {
            api.withObjectProperty("status")
                    .putArray("conditions")
                    .addObject()
                    .put("type", "Available")
                    .put("status", ConditionStatus.TRUE.text())
                    .put("lastTransitionTime", KubernetesTime.seconds(clock.instant()))
                    .put("reason", "Local")
                    .put("message", "Local APIServices are always available");
        }
    }

    @Override
    public void validate(ValidatedField api) {
        ValidatedField spec = api.at("spec");
        ValidatedField group = spec.at("group");
        ValidatedField version = spec.at("version");
        ValidatedField name = api.at("metadata").at("name");
        String required = version.text() + "." + group.text();
        if (!name.text().equals(required)) {
            name.invalid("must be `spec.version+\".\"+spec.group`: \"" + required + "\"");
        }
        if (group.text().isEmpty() && !version.text().equals("v1")) {
            group.required("only v1 may have an empty group and it better be legacy kube");
        }
        group.validateIfNonEmpty(NameRules::dnsSubdomain);
        version.validate(NameRules::dns1035Label);
        priority(spec.at("groupPriorityMinimum"), HIGHEST_GROUP);
        priority(spec.at("versionPriority"), HIGHEST_VERSION);
        if (spec.at("service").value().isObject()) {
            remote(spec);
        } else {
            local(spec);
        }
    }

    @Override
    public void validateStatus(ValidatedField api, ObjectNode current) {
        ValidatedField status = api.at("status");
        for (ValidatedField condition : status.at("conditions").elements()) {
            condition.at("status").oneOf(STATES);
        }
    }

    private static void priority(ValidatedField priority, int highest) {
        if (priority.number() <= 0 || priority.number() > highest) {
            priority.invalid(priority.number(), "must be positive and less than " + highest);
        }
    }

    private static void local(ValidatedField spec) {
        ValidatedField authorities = spec.at("caBundle");
        if (!authorities.text().isEmpty()) {
            authorities.invalid("local APIServices may not have a caBundle");
        }
        ValidatedField insecure = spec.at("insecureSkipTLSVerify");
        if (insecure.isTrue()) {
            insecure.invalid("local APIServices may not have insecureSkipTLSVerify");
        }
    }

    private static void remote(ValidatedField spec) {
        ValidatedField service = spec.at("service");
        service.at("namespace").requireNonEmpty();
        service.at("name").requireNonEmpty();
        ValidatedField port = service.at("port");
        if (port.number() < 1 || port.number() > HIGHEST_PORT) {
            port.invalid("port is not valid: must be between 1 and 65535, inclusive");
        }
        ValidatedField insecure = spec.at("insecureSkipTLSVerify");
        if (insecure.isTrue() && !spec.at("caBundle").text().isEmpty()) {
            insecure.invalid("may not be true if caBundle is present");
        }
    }
}
