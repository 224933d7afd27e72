package io.leme.gateway.kind.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.DomainNameValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.format.NameRules;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;

/// Device taint rules: the devices that they select, and the time from which tolerations count.
public record DeviceTaintRuleRules(InstantSource clock) implements KindRules {
    private static final String TIME_ADDED = "timeAdded";

    @Override
    public void defaults(ObjectNode rule) {
        defaultTime(rule.withObjectProperty("spec").withObjectProperty("taint"), clock);
    }

    static void defaultTime(JsonNode taint, InstantSource clock) {
        if (taint instanceof ObjectNode own && !own.hasNonNull(TIME_ADDED)) {
            own.put(TIME_ADDED, KubernetesTime.seconds(clock.instant()));
        }
    }

    /// A new effect counts from now, unless the writer has set a new time too.
    @Override
    public void prepareForUpdate(ObjectNode rule, ObjectNode current, String subresource) {
        JsonNode before = current.at("/spec/taint");
        if (rule.at("/spec/taint") instanceof ObjectNode taint
                && !taint.path("effect").equals(before.path("effect"))
                && taint.path(TIME_ADDED).equals(before.path(TIME_ADDED))) {
            taint.put(TIME_ADDED, KubernetesTime.seconds(clock.instant()));
        }
    }

    /// An empty name selects nothing, and is a mistake.
    @Override
    public void validate(ValidatedField rule) {
        ValidatedField selector = rule.at("spec").at("deviceSelector");
        name(selector.at("driver"), DomainNameValidation::driver);
        name(selector.at("pool"), DomainNameValidation::pool);
        if (selector.at("device").isPresent()) {
            selector.at("device").validate(NameRules::dnsLabel);
        }
    }

    private static void name(ValidatedField name, Function<String, List<String>> rule) {
        if (name.isPresent()) {
            name.requireNonEmpty();
        }
        name.validateIfNonEmpty(rule);
    }
}
