package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.DomainNameValidation;
import io.leme.gateway.kind.validation.RuleTable;
import io.leme.gateway.kind.validation.ValidatedField;
import java.time.InstantSource;
import java.util.List;
import java.util.regex.Pattern;

/// Resource slices: the nodes that can use the devices, and the attributes of the devices.
///
/// @param clock for the times of taints
public record ResourceSliceRules(InstantSource clock) implements KindRules {
    private static final List<String> NODES =
            List.of("nodeName", "nodeSelector", "allNodes", "perDeviceNodeSelection");
    private static final String ONE_OF =
            "exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is "
                    + "required";
    private static final String IDENTIFIERS = "(\\.[0-9A-Za-z-]+)*";
    private static final Pattern VERSION =
            Pattern.compile(
                    "(0|[1-9]\\d*)\\.(0|[1-9]\\d*)\\.(0|[1-9]\\d*)(-[0-9A-Za-z-]+"
                            + IDENTIFIERS
                            + ")?(\\+[0-9A-Za-z-]+"
                            + IDENTIFIERS
                            + ")?");

    @Override
    public void defaults(ObjectNode slice) {
        for (JsonNode device : slice.at("/spec/devices")) {
            device.path("taints").forEach(each -> DeviceTaintRuleRules.defaultTime(each, clock));
        }
    }

    @Override
    public void validate(ValidatedField slice) {
        ValidatedField spec = slice.at("spec");
        nodes(spec);

        for (ValidatedField device : spec.at("devices").elements()) {
            RuleTable.check("slice-device", device);
            attributes(device.at("attributes"));
        }
    }

    private static void nodes(ValidatedField spec) {
        List<String> chosen =
                NODES.stream()
                        .filter(each -> isChosen(spec.at(each)))
                        .map(each -> "`" + each + "`")
                        .toList();
        if (chosen.isEmpty()) {
            spec.required(ONE_OF);
        } else if (chosen.size() > 1) {
            spec.invalid(
                    "{" + String.join(", ", chosen) + "}",
                    ONE_OF + ", but multiple fields are set");
        }
    }

    private static boolean isChosen(ValidatedField field) {
        return field.value().isBoolean() ? field.isTrue() : field.isPresent() && field.isNonEmpty();
    }

    private static void attributes(ValidatedField attributes) {
        for (ValidatedField attribute : attributes.entries()) {
            String name = attribute.name();
            DomainNameValidation.attribute(name)
                    .forEach(problem -> attributes.invalid(name, problem));
            if (attribute.value().isEmpty()) {
                attribute.invalid("", "exactly one value must be specified");
            } else if (attribute.value().size() > 1) {
                attribute.invalid("exactly one value must be specified");
            }
            ValidatedField version = attribute.at("version");
            if (version.isPresent() && !VERSION.matcher(version.text()).matches()) {
                version.invalid("must be a string compatible with semver.org spec 2.0.0");
            }
        }
    }

    @Override
    public String unsupportedField(String label) {
        return "field label not supported for resource.k8s.io/v1, Kind=ResourceSlice: " + label;
    }
}
