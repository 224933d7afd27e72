package io.leme.gateway.kind.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.network.allocation.IpFamily;
import io.leme.gateway.kind.validation.IpAddressValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.view.ApiEnum;
import io.leme.machinery.view.ServiceView;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The cluster IP fields of a service: `clusterIP`, which is the first of `clusterIPs`, and their
/// IP families. [ServiceFamilies] decides which families a service gets.
final class ServiceClusterIps {
    static final String FIRST = "clusterIP";
    static final String ALL = "clusterIPs";
    static final String FAMILIES = "ipFamilies";
    static final String POLICY = "ipFamilyPolicy";
    static final List<String> FIELDS = List.of(FIRST, ALL, FAMILIES, POLICY);
    private static final List<String> KNOWN_FAMILIES =
            Stream.of(IpFamily.values()).map(IpFamily::text).toList();
    private static final List<String> KNOWN_POLICIES = ApiEnum.texts(IpFamilyPolicy.values());
    private static final String NONE = "None";
    private static final String IMMUTABLE = "may not change once set";

    private ServiceClusterIps() {}

    /// A client that sets only `clusterIP` sets the first of `clusterIPs`.
    static void normalize(ObjectNode spec) {
        removeEmpty(spec);
        if (spec.has(FIRST) && !spec.has(ALL)) {
            spec.putArray(ALL).add(spec.get(FIRST));
        }
    }

    private static void removeEmpty(ObjectNode spec) {
        for (String field : FIELDS) {
            if (spec.path(field).isEmpty() && spec.path(field).asText("").isEmpty()) {
                spec.remove(field);
            }
        }
    }

    /// An update that omits the addresses keeps them, and one that changes only `clusterIP` means
    /// `clusterIPs` too. One that makes the service an ExternalName releases them.
    static void retainOnUpdate(ObjectNode spec, JsonNode current) {
        removeEmpty(spec);
        boolean external = ServiceTypes.isExternalName(spec);
        if (!external) {
            retain(spec, current, FIRST);
        }
        if (spec.path(FIRST).equals(current.path(FIRST))) {
            retain(spec, current, ALL);
        } else if (spec.path(ALL).equals(current.path(ALL))) {
            spec.remove(ALL);
        }
        normalize(spec);
        if (external) {
            FIELDS.forEach(field -> ServiceTypes.removeIfSame(spec, current, field));
        }
    }

    static void retain(ObjectNode spec, JsonNode current, String field) {
        if (!spec.has(field) && current.has(field)) {
            spec.set(field, current.get(field).deepCopy());
        }
    }

    static void set(ObjectNode spec, String field, List<String> texts) {
        texts.forEach(spec.putArray(field)::add);
    }

    /// Validates the form of the fields of a service other than ExternalName.
    ///
    /// @param known addresses that are valid because the service has them
    static void check(ValidatedField spec, List<String> known) {
        ValidatedField all = spec.at(ALL);
        String first = spec.at(FIRST).text();
        if (all.isNonEmpty() && !all.first().text().equals(first)) {
            invalidList(
                    all,
                    first.isEmpty()
                            ? "must be empty when `clusterIP` is not specified"
                            : "first value must match `clusterIP`");
        }
        Set<String> seen = new HashSet<>();
        for (ValidatedField family : spec.at(FAMILIES).elements()) {
            family.oneOf(KNOWN_FAMILIES);
            if (!seen.add(family.text())) {
                family.duplicate();
            }
        }
        spec.at(POLICY).oneOfIfPresent(KNOWN_POLICIES);
        int errors = spec.errors().size();
        checkAddresses(all, known);
        boolean parsed = spec.errors().size() == errors;
        if (all.value().size() > 2) {
            invalidList(all, "may only hold up to 2 values");
        }
        if (parsed) {
            checkFamiliesOfAddresses(all, spec.at(FAMILIES).texts());
        }
    }

    private static void checkAddresses(ValidatedField all, List<String> known) {
        List<ValidatedField> addresses = all.elements();
        for (int i = 0; i < addresses.size(); i++) {
            String text = addresses.get(i).text();
            if (i == 0 && text.equals(NONE)) {
                if (addresses.size() > 1) {
                    invalidList(all, "'None' must be the first and only value");
                }
            } else if (!known.contains(text)) {
                IpAddressValidation.address(addresses.get(i));
            }
        }
    }

    private static void checkFamiliesOfAddresses(ValidatedField all, List<String> families) {
        List<ValidatedField> addresses = all.elements();
        List<Optional<IpFamily>> actual = all.texts().stream().map(IpFamily::ofAddress).toList();
        if (actual.size() > 1 && Set.copyOf(actual).size() == 1) {
            invalidList(all, "may specify no more than one IP for each IP family");
        }
        for (int i = 0; i < Math.min(addresses.size(), families.size()); i++) {
            Optional<IpFamily> named = IpFamily.named(families.get(i));
            if (named.isPresent() && actual.get(i).isPresent() && !named.equals(actual.get(i))) {
                addresses
                        .get(i)
                        .invalid(
                                "expected an %s value as indicated by `ipFamilies[%d]`"
                                        .formatted(families.get(i), i));
            }
        }
    }

    /// A second address and its family can be added and removed; none can be changed.
    static void checkChange(ValidatedField spec, JsonNode current) {
        boolean wasHeadless = new ServiceView(current).isHeadless();
        boolean isHeadless = new ServiceView(spec.value()).isHeadless();
        if (ServiceTypes.isExternalName(spec.value()) || ServiceTypes.isExternalName(current)) {
            return;
        }
        List<ValidatedField> addresses = spec.at(ALL).elements();
        for (int i = 0; i < Math.min(addresses.size(), current.path(ALL).size()); i++) {
            if (!addresses.get(i).value().equals(current.path(ALL).get(i))) {
                addresses.get(i).invalid(shown(spec.at(ALL)), IMMUTABLE);
            }
        }
        if (wasHeadless || isHeadless) {
            return;
        }
        ValidatedField families = spec.at(FAMILIES);
        JsonNode before = current.path(FAMILIES);
        boolean sameSize = before.size() == families.value().size();
        for (int i = 0; i < Math.min(before.size(), families.value().size()); i++) {
            if (!before.get(i).equals(families.value().get(i))) {
                families.first().invalid(shown(sameSize ? families : spec.at(ALL)), IMMUTABLE);
            }
        }
    }

    private static void invalidList(ValidatedField list, String why) {
        list.invalid(shown(list), why);
    }

    /// The format of lists in errors.
    static FieldError.Verbatim shown(ValidatedField list) {
        return FieldError.Verbatim.ofTexts(list.texts());
    }
}
