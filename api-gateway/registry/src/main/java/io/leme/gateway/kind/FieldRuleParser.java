package io.leme.gateway.kind;

import io.leme.gateway.cel.DeviceSelectors;
import io.leme.gateway.kind.validation.ConditionValidation;
import io.leme.gateway.kind.validation.DomainNameValidation;
import io.leme.gateway.kind.validation.EndpointAddressValidation;
import io.leme.gateway.kind.validation.IntOrPercentValidation;
import io.leme.gateway.kind.validation.IpAddressValidation;
import io.leme.gateway.kind.validation.LabelSelectorValidation;
import io.leme.gateway.kind.validation.ListValidation;
import io.leme.gateway.kind.validation.RequestRuleValidation;
import io.leme.gateway.kind.validation.ResourceNameValidation;
import io.leme.gateway.kind.validation.SignerValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.gateway.kind.validation.pod.VolumeValidation;
import io.leme.machinery.meta.format.NameRules;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/// Reads the rules of the table `rules.txt`, whose head lists them.
final class FieldRuleParser {
    private static final String POSITIVE = "must be greater than 0";

    private static final Map<String, Function<String, List<String>>> NAMES =
            Map.ofEntries(
                    Map.entry("dnsLabel", NameRules::dnsLabel),
                    Map.entry("dns1035Label", NameRules::dns1035Label),
                    Map.entry("dnsSubdomain", NameRules::dnsSubdomain),
                    Map.entry("qualifiedName", NameRules::qualifiedName),
                    Map.entry("pathSegment", NameRules::pathSegment),
                    Map.entry("portName", NameRules::portName),
                    Map.entry("labelValue", NameRules::labelValue),
                    Map.entry("provisioner", DomainNameValidation::provisioner),
                    Map.entry("driver", DomainNameValidation::driver),
                    Map.entry("attribute", DomainNameValidation::qualifiedAttribute),
                    Map.entry("pool", DomainNameValidation::pool),
                    Map.entry("extendedResource", DomainNameValidation::extendedResource),
                    Map.entry("celIdentifier", DomainNameValidation::celIdentifier));

    private static final Map<String, Consumer<ValidatedField>> CHECKS =
            Map.ofEntries(
                    Map.entry("labels", LabelSelectorValidation::labels),
                    Map.entry("selector", LabelSelectorValidation::check),
                    Map.entry("amount", IntOrPercentValidation::check),
                    Map.entry("port", IntOrPercentValidation::port),
                    Map.entry("optional-port", IntOrPercentValidation::optionalPort),
                    Map.entry("quantity", ResourceNameValidation::quantity),
                    Map.entry("signer", DomainNameValidation::signer),
                    Map.entry("signer-keys", SignerValidation::annotations),
                    Map.entry("condition", ConditionValidation::check),
                    Map.entry("counts", FieldRuleParser::counts),
                    Map.entry(
                            "ip", field -> field.validateIfNonEmpty(IpAddressValidation::problems)),
                    Map.entry("host", IpAddressValidation::hostName),
                    Map.entry(
                            "device-selector", field -> field.validate(DeviceSelectors::problems)),
                    Map.entry("storage-request", VolumeValidation::storageRequest),
                    Map.entry("keys", ListValidation::keys),
                    Map.entry("named", ListValidation::named),
                    Map.entry("resource-patterns", RequestRuleValidation::resources),
                    Map.entry("request-verbs", RequestRuleValidation::verbs),
                    Map.entry("request-namespaces", RequestRuleValidation::namespaces),
                    Map.entry("url-paths", RequestRuleValidation::paths),
                    Map.entry("filled", ListValidation::filled));

    /// Checks that also report an absent field.
    private static final Map<String, Consumer<ValidatedField>> STRICT_CHECKS =
            Map.of(
                    "path", DomainNameValidation::path,
                    "domain", DomainNameValidation::fullyQualified,
                    "endpoint-ip", EndpointAddressValidation::address);

    private FieldRuleParser() {}

    /// @param word `NAME`, `NAME=OPERAND`, `NAME="WHY"` or `NAME=OPERAND="WHY"`
    /// @throws IllegalArgumentException for an unknown rule
    static FieldRule parse(String word) {
        int quote = word.indexOf("=\"");
        String why =
                quote < 0 ? "" : word.substring(quote + 2, word.length() - 1).replace("''", "\"");
        String rule = quote < 0 ? word : word.substring(0, quote);
        int equals = rule.indexOf('=');
        String operand = rule.substring(equals + 1);
        String name = equals < 0 ? rule : rule.substring(0, equals);
        Consumer<ValidatedField> strict = STRICT_CHECKS.get(name);
        if (strict != null) {
            return new FieldRule.Checked(strict, true);
        }
        return switch (name) {
            case "required" -> new FieldRule.Required(why);
            case "present" -> new FieldRule.Present(why);
            case "forbidden" -> new FieldRule.Forbidden(why);
            case "immutable" -> new FieldRule.Immutable(why, !operand.equals("null"));
            case "always" -> new FieldRule.Always();
            case "positive" -> new FieldRule.Positive(why.isEmpty() ? POSITIVE : why);
            case "enum" -> new FieldRule.OneOf(list(operand));
            case "elements" -> new FieldRule.SomeOf(list(operand));
            case "range" -> range(operand, false, why);
            case "number" -> range(operand, true, why);
            case "name" -> new FieldRule.Name(nameRule(operand), false);
            case "strict-name" -> new FieldRule.Name(nameRule(operand), true);
            default -> new FieldRule.Checked(check(name, equals < 0 ? "" : operand, why), false);
        };
    }

    private static Consumer<ValidatedField> check(String name, String operand, String why) {
        return switch (name) {
            case "names" -> {
                Function<String, List<String>> rule = nameRule(operand);
                yield list -> list.elements().forEach(each -> each.validate(rule));
            }
            case "each" -> ListValidation.eachOf(list(operand.isEmpty() ? why : operand));
            case "unique" -> ListValidation.unique(operand);
            case "unique-by" -> ListValidation.uniqueBy(operand);
            case "at-most" -> ListValidation.atMost(Integer.parseInt(operand));
            case "not-above" ->
                    field -> {
                        if (field.number() > field.sibling(operand).number()) {
                            field.invalid(why);
                        }
                    };
            case "alone" -> ListValidation.alone(why);
            case "one-of" -> ListValidation.oneOf(list(operand), why);
            case "any-of" -> ListValidation.anyOf(list(operand), why);
            default -> {
                Consumer<ValidatedField> check = CHECKS.get(name);
                if (check == null) {
                    throw new IllegalArgumentException("no such rule: " + name);
                }
                yield check;
            }
        };
    }

    private static void counts(ValidatedField structure) {
        structure.value().properties().stream()
                .filter(each -> each.getValue().isNumber())
                .forEach(each -> structure.at(each.getKey()).nonNegative());
    }

    private static FieldRule range(String operand, boolean absentIsZero, String why) {
        String[] ends = operand.split("\\.\\.", -1);
        return new FieldRule.Range(
                ends[0].isEmpty() ? Long.MIN_VALUE : Long.parseLong(ends[0]),
                ends[1].isEmpty() ? Long.MAX_VALUE : Long.parseLong(ends[1]),
                absentIsZero,
                why);
    }

    private static List<String> list(String words) {
        return Arrays.asList(words.split("\\|"));
    }

    private static Function<String, List<String>> nameRule(String name) {
        Function<String, List<String>> rule = NAMES.get(name);
        if (rule == null) {
            throw new IllegalArgumentException("no such rule for names: " + name);
        }
        return rule;
    }
}
