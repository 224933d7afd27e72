package io.leme.gateway.kind.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.leme.gateway.cel.DeviceSelectors;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.FieldError;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// One rule of a line in a table of rules. The head of `rules.txt` lists them.
///
/// @param why the reason in the error; empty for the default
/// @param ofAbsent whether it also applies to an absent field
/// @param check takes the field and the structure of the line
record FieldRule(
        String name,
        String operand,
        String why,
        boolean ofAbsent,
        BiConsumer<ValidatedField, ValidatedField> check) {
    private static final Set<String> OF_ABSENT =
            Set.of(
                    "required",
                    "present",
                    "missing",
                    "duplicate",
                    "number",
                    "positive",
                    "strict-name",
                    "path",
                    "domain",
                    "endpoint-ip");

    /// @param word `NAME`, `NAME=OPERAND`, `NAME="WHY"`, `NAME=OPERAND="WHY"` or `@BLOCK`
    /// @throws IllegalArgumentException for an unknown rule
    static FieldRule parse(String word) {
        int quote = word.indexOf("=\"");
        String why =
                quote < 0 ? "" : word.substring(quote + 2, word.length() - 1).replace("''", "\"");
        String[] parts = (quote < 0 ? word : word.substring(0, quote)).split("=", 2);
        String name = parts[0];
        String operand = parts.length == 1 ? "" : parts[1];
        return new FieldRule(
                name, operand, why, OF_ABSENT.contains(name), compile(name, operand, why));
    }

    /// Applies the rule `immutable`.
    ///
    /// @param before the value in the stored object
    void checkChange(ValidatedField field, JsonNode before) {
        if (field.value().equals(before) || (isUnset(field.value()) && isUnset(before))) {
            return;
        }
        if (why.isEmpty()) {
            // Kubernetes shows null where it declares the rule on the field.
            (operand.equals("null") ? field.with(NullNode.instance) : field)
                    .invalid("field is immutable");
        } else {
            field.forbidden(why);
        }
    }

    private static BiConsumer<ValidatedField, ValidatedField> compile(
            String name, String operand, String why) {
        if (name.startsWith("@")) {
            String block = name.substring(1).intern();
            return (field, _) -> RuleTable.check(block, field);
        }
        RuleText text = RuleText.parse(why);
        if (name.equals("invalid")) {
            return invalid(operand, text);
        }
        if (name.equals("duplicate") && !why.isEmpty()) {
            return (field, structure) -> field.duplicateOf(text.in(structure));
        }
        Consumer<ValidatedField> check = general(name, operand, why);
        return (field, _) -> check.accept(field);
    }

    private static BiConsumer<ValidatedField, ValidatedField> invalid(String shown, RuleText why) {
        if (shown.startsWith("'")) {
            RuleText text = RuleText.parse(shown.substring(1, shown.length() - 1));
            return (field, structure) -> field.invalid(text.in(structure), why.in(structure));
        }
        return switch (shown) {
            case "" -> (field, structure) -> field.invalid(why.in(structure));
            case "-" -> (field, structure) -> field.invalidWithoutValue(why.in(structure));
            default ->
                    (field, structure) ->
                            field.invalid(new FieldError.Verbatim(shown), why.in(structure));
        };
    }

    private static Consumer<ValidatedField> general(String name, String operand, String why) {
        List<String> values = List.of((operand.isEmpty() ? why : operand).split("\\|", -1));
        return switch (name) {
            case "required" -> when(FieldRule::isEmpty, field -> field.required(why));
            case "present" -> when(field -> !field.isPresent(), field -> field.required(why));
            case "missing" -> field -> field.required(why);
            case "forbidden" -> field -> field.forbidden(why);
            case "duplicate" -> ValidatedField::duplicate;
            case "immutable" -> _ -> {};
            case "enum" -> field -> field.oneOf(values);
            case "elements" -> list -> list.value().forEach(each -> list.with(each).oneOf(values));
            case "each" -> each(element -> element.oneOf(values));
            case "range", "number" -> range(operand, why);
            case "positive" -> range("1..", why.isEmpty() ? "must be greater than 0" : why);
            case "not-above" ->
                    when(
                            field -> field.number() > field.sibling(operand).number(),
                            field -> field.invalid(why));
            case "not-below" ->
                    when(
                            field -> field.number() < field.sibling(operand).number(),
                            field -> field.invalid(field.number(), why));
            case "name" -> when(ValidatedField::isNonEmpty, validName(operand));
            case "strict-name" -> validName(operand);
            case "names" -> each(validName(operand));
            case "trimmed" ->
                    when(
                            field -> !field.text().equals(field.text().strip()),
                            field -> field.invalid(why));
            case "max-bytes" -> field -> field.requireAtMostBytes(Integer.parseInt(operand));
            case "filled" -> each(ValidatedField::requireNonEmpty);
            case "unique" -> ListValidation.unique(operand);
            case "unique-by" -> ListValidation.uniqueBy(operand);
            case "at-most" -> ListValidation.atMost(Integer.parseInt(operand));
            case "alone" -> ListValidation.alone(why);
            case "one-of" -> ListValidation.oneOf(values, why);
            case "any-of" -> ListValidation.anyOf(values, why);
            default -> special(name);
        };
    }

    /// The rules for one format or structure.
    private static Consumer<ValidatedField> special(String name) {
        return switch (name) {
            case "ascending" -> ListValidation::ascending;
            case "bundle-name" -> SignerValidation::bundleReference;
            case "certificate-lifetime" -> SignerValidation::projectedLifetime;
            case "cidr" -> IpAddressValidation::network;
            case "condition" -> ConditionValidation::check;
            case "counts" -> FieldRule::counts;
            case "device-selector" -> field -> field.validate(DeviceSelectors::problems);
            case "domain" -> DomainNameValidation::fullyQualified;
            case "end-port" -> IntOrPercentValidation::endPort;
            case "endpoint-ip" -> EndpointAddressValidation::address;
            case "host-processes" -> SecurityContextValidation::hostProcesses;
            case "ip-block" -> IpAddressValidation::block;
            case "keys" -> ListValidation::keys;
            case "labels" -> LabelSelectorValidation::labels;
            case "no-backsteps" -> VolumeValidation::withoutBacksteps;
            case "not-ip" -> IpAddressValidation::notAnAddress;
            case "path" -> DomainNameValidation::path;
            case "pod-resources" -> PodResourceValidation::check;
            case "pod-spec" -> spec -> PodSpecValidation.check(spec, Set.of());
            case "pod-template" -> template -> PodSpecValidation.template(template, Set.of());
            case "port" -> IntOrPercentValidation::port;
            case "projections" -> VolumeValidation::projections;
            case "quantity" -> ResourceNameValidation::quantity;
            case "reachable" -> EndpointAddressValidation::reachable;
            case "request-namespaces" -> RequestRuleValidation::namespaces;
            case "request-verbs" -> RequestRuleValidation::verbs;
            case "resource-patterns" -> RequestRuleValidation::resources;
            case "search-domain" -> DomainNameValidation::searchDomain;
            case "secret-json" -> AnnotationJson::checkSecret;
            case "signer" -> DomainNameValidation::signer;
            case "signer-keys" -> SignerValidation::annotations;
            case "sysctl" -> SecurityContextValidation::sysctl;
            case "url-paths" -> RequestRuleValidation::paths;
            case "webhook-path" -> WebhookClientValidation::path;
            case "webhook-url" -> WebhookClientValidation::url;
            case "within-grace-period" -> PodSpecValidation::sleep;
            default -> throw new IllegalArgumentException("no such rule: " + name);
        };
    }

    private static Consumer<ValidatedField> validName(String format) {
        Function<String, List<String>> rule =
                switch (format) {
                    case "attribute" -> DomainNameValidation::qualifiedAttribute;
                    case "celIdentifier" -> DomainNameValidation::celIdentifier;
                    case "dataKey" -> NameRules::dataKey;
                    case "dns1035Label" -> NameRules::dns1035Label;
                    case "dnsLabel" -> NameRules::dnsLabel;
                    case "dnsSubdomain" -> NameRules::dnsSubdomain;
                    case "driver" -> DomainNameValidation::driver;
                    case "environmentName" -> NameRules::environmentName;
                    case "extendedResource" -> DomainNameValidation::extendedResource;
                    case "groupVersion" -> DomainNameValidation::groupVersion;
                    case "httpHeader" -> PodSpecValidation::httpHeader;
                    case "ip" -> IpAddressValidation::problems;
                    case "labelValue" -> NameRules::labelValue;
                    case "pathSegment" -> NameRules::pathSegment;
                    case "pool" -> DomainNameValidation::pool;
                    case "portName" -> NameRules::portName;
                    case "provisioner" -> DomainNameValidation::provisioner;
                    case "qualifiedName" -> NameRules::qualifiedName;
                    case "tolerationValue" -> PodSpecValidation::tolerationValue;
                    case "wildcardSubdomain" -> NameRules::wildcardSubdomain;
                    default -> throw new IllegalArgumentException("no such format: " + format);
                };
        return field -> field.validate(rule);
    }

    private static Consumer<ValidatedField> when(
            Predicate<ValidatedField> test, Consumer<ValidatedField> action) {
        return field -> {
            if (test.test(field)) {
                action.accept(field);
            }
        };
    }

    private static Consumer<ValidatedField> each(Consumer<ValidatedField> check) {
        return list -> list.elements().forEach(check);
    }

    private static Consumer<ValidatedField> range(String operand, String why) {
        String[] ends = operand.split("\\.\\.", -1);
        long least = ends[0].isEmpty() ? Long.MIN_VALUE : Long.parseLong(ends[0]);
        long most = ends[1].isEmpty() ? Long.MAX_VALUE : Long.parseLong(ends[1]);
        String usual =
                most == Long.MAX_VALUE
                        ? "must be greater than or equal to " + least
                        : "must be between " + least + " and " + most + ", inclusive";
        return when(
                field -> field.number() < least || field.number() > most,
                field -> field.invalid(field.number(), why.isEmpty() ? usual : why));
    }

    private static void counts(ValidatedField structure) {
        structure.value().properties().stream()
                .filter(each -> each.getValue().isNumber())
                .forEach(each -> structure.at(each.getKey()).nonNegative());
    }

    /// An empty structure counts as a value, and the number 0 does not.
    private static boolean isEmpty(ValidatedField field) {
        JsonNode value = field.value();
        return value.isNumber() ? value.asDouble() == 0 : !value.isObject() && !field.isNonEmpty();
    }

    /// Absent lists and maps are the same as empty ones.
    private static boolean isUnset(JsonNode value) {
        return value.isMissingNode()
                || value.isNull()
                || (value.isContainerNode() && value.isEmpty());
    }
}
