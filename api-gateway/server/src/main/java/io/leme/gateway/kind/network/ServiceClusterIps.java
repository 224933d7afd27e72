package io.leme.gateway.kind.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.gateway.kind.validation.IpAddressValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.view.ApiEnum;
import io.leme.machinery.view.ServiceView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The cluster IP fields of a service: `clusterIP`, which is the first of `clusterIPs`, and their
/// IP families. The cluster has IPv4 addresses only, so a service has one address. Only a headless
/// service without a selector, whose endpoints are written by others, may have the family IPv6.
final class ServiceClusterIps {
    static final String FIRST = "clusterIP";
    static final String ALL = "clusterIPs";
    private static final String FAMILIES = "ipFamilies";
    private static final String POLICY = "ipFamilyPolicy";
    private static final List<String> FIELDS = List.of(FIRST, ALL, FAMILIES, POLICY);
    private static final List<String> KNOWN_FAMILIES = List.of("IPv4", "IPv6");
    private static final List<String> KNOWN_POLICIES = ApiEnum.texts(IpFamilyPolicy.values());
    private static final String NONE = "None";

    private ServiceClusterIps() {}

    /// A client that sets only `clusterIP` sets the first of `clusterIPs`.
    static void defaults(ObjectNode spec) {
        if (spec.path(FIRST).asText("").isEmpty()) {
            spec.remove(FIRST);
        } else if (spec.path(ALL).isEmpty()) {
            spec.putArray(ALL).add(spec.get(FIRST));
        }
    }

    /// An update that omits the addresses keeps them; one that makes the service an ExternalName
    /// releases them.
    static void retainOnUpdate(ObjectNode spec, JsonNode current) {
        if (ServiceTypes.isExternalName(spec)) {
            FIELDS.forEach(field -> ServiceTypes.removeIfSame(spec, current, field));
            return;
        }
        boolean changed = !spec.path(FIRST).equals(current.path(FIRST));
        if (changed && spec.path(ALL).equals(current.path(ALL))) {
            spec.remove(ALL);
            defaults(spec);
        }
        if (!spec.has(FIRST) && spec.path(ALL).isEmpty()) {
            spec.remove(ALL);
        }
        for (String field : spec.has(ALL) ? List.of(FAMILIES, POLICY) : FIELDS) {
            if (!spec.has(field) && current.has(field)) {
                spec.set(field, current.get(field).deepCopy());
            }
        }
    }

    /// Validates a service other than ExternalName.
    static void check(ValidatedField spec) {
        boolean anyFamily = hasForeignEndpoints(spec.value());
        List<String> families = families(spec.value());
        for (int i = 0; i < families.size(); i++) {
            ValidatedField family =
                    new ValidatedField(
                            "spec." + FAMILIES + "[" + i + "]", text(families, i), spec.errors());
            if (!KNOWN_FAMILIES.contains(family.text())) {
                family.notSupported(KNOWN_FAMILIES);
            } else if (families.indexOf(family.text()) < i) {
                family.duplicate();
            } else if (family.text().equals("IPv6") && !anyFamily) {
                family.invalid("not configured on this cluster");
            }
        }
        ValidatedField policy = spec.at(POLICY);
        if (policy.isNonEmpty() && !KNOWN_POLICIES.contains(policy.text())) {
            policy.notSupported(KNOWN_POLICIES);
        } else if (policy.is(IpFamilyPolicy.REQUIRE_DUAL_STACK) && !anyFamily) {
            policy.invalid("this cluster is not configured for dual-stack services");
        }
        checkAddresses(spec, families);
    }

    private static void checkAddresses(ValidatedField spec, List<String> families) {
        ValidatedField all = spec.at(ALL);
        String first = spec.at(FIRST).text();
        if (all.isNonEmpty() && !all.first().text().equals(first)) {
            all.invalid(
                    shown(TextList.of(all.value())),
                    first.isEmpty()
                            ? "must be empty when `clusterIP` is not specified"
                            : "first value must match `clusterIP`");
        }
        List<ValidatedField> addresses = all.elements();
        for (int i = 0; i < addresses.size(); i++) {
            ValidatedField address = addresses.get(i);
            if (address.text().equals(NONE)) {
                if (addresses.size() > 1) {
                    String why = "'None' must be the first and only value";
                    all.invalid(shown(TextList.of(all.value())), why);
                }
                continue;
            }
            IpAddressValidation.address(address);
            Optional<String> family = family(address.text());
            if (i < families.size() && !family.orElse(families.get(i)).equals(families.get(i))) {
                String of = "value as indicated by `ipFamilies[" + i + "]`";
                address.invalid("expected an " + families.get(i) + " " + of);
            }
        }
    }

    private static JsonNode text(List<String> texts, int index) {
        return TextNode.valueOf(texts.get(index));
    }

    /// Whether the endpoints are written by others, who may use any addresses.
    private static boolean hasForeignEndpoints(JsonNode spec) {
        var service = new ServiceView(spec);
        return service.isHeadless() && service.selector().isEmpty();
    }

    /// The families of `ipFamilies`, else those of the addresses.
    private static List<String> families(JsonNode spec) {
        List<String> named = TextList.of(spec.path(FAMILIES));
        return named.isEmpty()
                ? TextList.of(spec.path(ALL)).stream()
                        .flatMap(each -> family(each).stream())
                        .toList()
                : named;
    }

    /// Sets the IP families of a service other than ExternalName.
    static void setFamilies(ObjectNode spec) {
        boolean anyFamily = hasForeignEndpoints(spec);
        List<String> families = new ArrayList<>(families(spec));
        var usual = anyFamily ? IpFamilyPolicy.REQUIRE_DUAL_STACK : IpFamilyPolicy.SINGLE_STACK;
        String policy = spec.path(POLICY).asText(usual.text());
        if (families.isEmpty()) {
            families.add("IPv4");
        }
        if (anyFamily
                && families.size() == 1
                && !policy.equals(IpFamilyPolicy.SINGLE_STACK.text())) {
            families.add(families.getFirst().equals("IPv4") ? "IPv6" : "IPv4");
        }
        ArrayNode list = spec.putArray(FAMILIES);
        families.forEach(list::add);
        spec.put(POLICY, policy);
    }

    private static Optional<String> family(String address) {
        return IpAddress.parse(address).map(each -> "IPv" + each.family());
    }

    /// The format of lists in errors.
    static FieldError.Verbatim shown(List<String> texts) {
        return new FieldError.Verbatim(
                texts.stream()
                        .map(each -> "\"" + each + "\"")
                        .collect(Collectors.joining(",", "[", "]")));
    }
}
