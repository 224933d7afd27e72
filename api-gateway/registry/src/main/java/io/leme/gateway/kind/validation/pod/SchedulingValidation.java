package io.leme.gateway.kind.validation.pod;

import io.leme.gateway.kind.validation.LabelSelectorValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.view.TaintEffect;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Validates the scheduling constraints of pods: node selector, affinity, scheduling gates,
/// topology spread and tolerations.
public final class SchedulingValidation {
    private static final List<String> WHEN_UNSATISFIABLE =
            List.of("DoNotSchedule", "ScheduleAnyway");

    private SchedulingValidation() {}

    static void check(ValidatedField spec) {
        nodes(spec);
        affinity(spec.at("affinity"));
        gates(spec.at("schedulingGates"));
        spread(spec.at("topologySpreadConstraints"));
    }

    /// The node selector and the tolerations, which runtime classes have as well.
    public static void nodes(ValidatedField constraints) {
        LabelSelectorValidation.labels(constraints.at("nodeSelector"));
        constraints.at("tolerations").elements().forEach(SchedulingValidation::toleration);
    }

    static void toleration(ValidatedField toleration) {
        ValidatedField key = toleration.at("key");
        ValidatedField operator = toleration.at("operator");
        ValidatedField effect = toleration.at("effect");
        key.validateIfNonEmpty(NameRules::qualifiedName);
        if (!key.isNonEmpty() && !operator.text().equals("Exists")) {
            operator.invalid(
                    operator.text(),
                    "operator must be Exists when `key` is empty, which means \"match all values "
                            + "and all keys\"");
        }
        if (toleration.at("tolerationSeconds").isPresent() && !effect.is(TaintEffect.NO_EXECUTE)) {
            effect.invalid(
                    effect.text(), "effect must be 'NoExecute' when `tolerationSeconds` is set");
        }
        String value = toleration.at("value").text();
        switch (operator.text()) {
            case "", "Equal" -> {
                List<String> problems = NameRules.labelValue(value);
                if (!problems.isEmpty()) {
                    operator.invalid(value, String.join(";", problems));
                }
            }
            case "Exists" -> {
                if (!value.isEmpty()) {
                    operator.invalid(value, "value must be empty when `operator` is 'Exists'");
                }
            }
            default -> operator.notSupported(List.of("Equal", "Exists"));
        }
    }

    private static void affinity(ValidatedField affinity) {
        ValidatedField nodes = affinity.at("nodeAffinity");
        nodeSelector(nodes.at("requiredDuringSchedulingIgnoredDuringExecution"));
        for (ValidatedField wanted :
                nodes.at("preferredDuringSchedulingIgnoredDuringExecution").elements()) {
            weight(wanted);
            nodeTerm(wanted.at("preference"));
        }
        for (String towards : List.of("podAffinity", "podAntiAffinity")) {
            ValidatedField pods = affinity.at(towards);
            pods.at("requiredDuringSchedulingIgnoredDuringExecution")
                    .elements()
                    .forEach(SchedulingValidation::podTerm);
            for (ValidatedField wanted :
                    pods.at("preferredDuringSchedulingIgnoredDuringExecution").elements()) {
                weight(wanted);
                podTerm(wanted.at("podAffinityTerm"));
            }
        }
    }

    /// Validates an optional selector of nodes, which volumes have as well.
    public static void nodeSelector(ValidatedField selector) {
        ValidatedField terms = selector.at("nodeSelectorTerms");
        if (selector.isPresent() && !terms.isNonEmpty()) {
            terms.required("must have at least one node selector term");
        }
        for (ValidatedField term : terms.elements()) {
            nodeTerm(term);
            for (ValidatedField requirement : term.at("matchExpressions").elements()) {
                requirement
                        .at("values")
                        .elements()
                        .forEach(each -> each.validate(NameRules::labelValue));
            }
        }
    }

    private static void weight(ValidatedField wanted) {
        long weight = wanted.at("weight").number();
        if (weight < 1 || weight > 100) {
            wanted.at("weight").invalid(weight, "must be in the range 1-100");
        }
    }

    private static void nodeTerm(ValidatedField term) {
        for (ValidatedField requirement : term.at("matchExpressions").elements()) {
            LabelSelectorValidation.requirement(requirement, SchedulingValidation::comparison);
        }
        for (ValidatedField requirement : term.at("matchFields").elements()) {
            if (!List.of("In", "NotIn").contains(requirement.at("operator").text())) {
                requirement.at("operator").invalid("not a valid selector operator");
            } else if (requirement.at("values").value().size() != 1) {
                requirement
                        .at("values")
                        .required(
                                "must be only one value when `operator` is 'In' or 'NotIn' for"
                                        + " node field selector");
            }
            if (!requirement.at("key").text().equals("metadata.name")) {
                requirement.at("key").invalid("not a valid field selector key");
            }
        }
    }

    /// The operators `Gt` and `Lt`, which node selectors have in addition to those of label
    /// selectors.
    private static void comparison(ValidatedField requirement) {
        String operator = requirement.at("operator").text();
        ValidatedField values = requirement.at("values");
        if (!operator.equals("Gt") && !operator.equals("Lt")) {
            LabelSelectorValidation.unknownOperator(requirement);
        } else if (values.value().size() != 1) {
            values.required("must be specified single value when `operator` is 'Lt' or 'Gt'");
        }
    }

    private static void podTerm(ValidatedField term) {
        LabelSelectorValidation.check(term.at("labelSelector"));
        LabelSelectorValidation.check(term.at("namespaceSelector"));
        term.at("namespaces").elements().forEach(each -> each.validate(NameRules::dnsLabel));
        topologyKey(term, true);
    }

    /// @param strict whether the key has to have the syntax of a label
    private static void topologyKey(ValidatedField term, boolean strict) {
        ValidatedField key = term.at("topologyKey");
        if (!key.isNonEmpty()) {
            key.required("can not be empty");
        }
        if (strict) {
            key.validate(NameRules::qualifiedName);
        }
    }

    private static void gates(ValidatedField gates) {
        Set<String> seen = new HashSet<>();
        for (ValidatedField gate : gates.elements()) {
            String name = gate.at("name").text();
            NameRules.qualifiedName(name).forEach(problem -> gate.invalid(name, problem));
            if (!seen.add(name)) {
                gate.with(gate.at("name").value()).duplicate();
            }
        }
    }

    private static void spread(ValidatedField constraints) {
        Set<String> seen = new HashSet<>();
        for (ValidatedField constraint : constraints.elements()) {
            ValidatedField skew = constraint.at("maxSkew");
            if (skew.number() <= 0) {
                skew.invalid(skew.number(), "must be greater than zero");
            }
            topologyKey(constraint, false);
            ValidatedField otherwise = constraint.at("whenUnsatisfiable");
            otherwise.oneOf(WHEN_UNSATISFIABLE);
            if (constraint.at("minDomains").isPresent()
                    && !otherwise.text().equals("DoNotSchedule")) {
                constraint
                        .at("minDomains")
                        .invalid(
                                "can only use minDomains if whenUnsatisfiable=DoNotSchedule, not "
                                        + otherwise.text());
            }
            String pair = constraint.at("topologyKey").text() + ", " + otherwise.text();
            if (!seen.add(pair)) {
                constraint
                        .errors()
                        .add(
                                FieldError.duplicate(
                                        constraint.path() + ".{topologyKey, whenUnsatisfiable}",
                                        "{" + pair + "}"));
            }
            LabelSelectorValidation.check(constraint.at("labelSelector"));
        }
    }
}
