package io.leme.gateway.kind.rules;

import io.leme.gateway.kind.validation.ResourceNameValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.format.NameRules;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/// Validates the items of limit ranges: for each resource, the minimum, the defaults and the
/// maximum are in this order.
final class LimitRangeValidation {
    private static final String REQUEST = "defaultRequest";
    private static final String RATIO = "maxLimitRequestRatio";
    private static final List<String> AMOUNTS = List.of("max", "min", "default", REQUEST, RATIO);
    private static final List<String> TYPES = List.of("Pod", "Container", "PersistentVolumeClaim");

    private LimitRangeValidation() {}

    static void check(ValidatedField limits) {
        Set<String> types = new HashSet<>();
        for (ValidatedField item : limits.elements()) {
            ValidatedField type = item.at("type");
            List<String> problems = NameRules.qualifiedName(type.text());
            problems.forEach(type::invalid);
            if (problems.isEmpty() && !type.text().contains("/") && !TYPES.contains(type.text())) {
                type.invalid("must be a standard limit type or fully qualified");
            }
            if (!types.add(type.text())) {
                type.duplicate();
            }
            item(item, type.text());
        }
    }

    private static void item(ValidatedField item, String type) {
        boolean ofPods = type.equals("Pod");
        Set<String> resources = new TreeSet<>();
        for (String kind : AMOUNTS) {
            ValidatedField amounts = item.at(kind);
            if (ofPods && kind.startsWith("default")) {
                if (amounts.isNonEmpty()) {
                    amounts.forbidden("may not be specified when `type` is 'Pod'");
                }
                continue;
            }
            for (ValidatedField amount : amounts.entries()) {
                resources.add(amount.name());
                if (ofPods || type.equals("Container")) {
                    ResourceNameValidation.ofContainer(amount);
                } else {
                    ResourceNameValidation.any(amount);
                }
            }
        }
        if (type.equals("PersistentVolumeClaim")
                && !item.at("min").at("storage").isPresent()
                && !item.at("max").at("storage").isPresent()) {
            item.at("limits")
                    .required(
                            "either minimum or maximum storage value is required, but neither was "
                                    + "provided");
        }
        for (String resource : resources) {
            new Amounts(item, resource, ofPods).check();
        }
    }

    /// The amounts of one resource.
    private record Amounts(ValidatedField item, String resource, boolean ofPods) {
        void check() {
            ValidatedField least = amount("min");
            ValidatedField most = amount("max");
            ValidatedField limit = amount("default");
            ValidatedField request = amount(REQUEST);
            ordered(least, "min value", most, "max value", least, least);
            if (!ofPods) {
                String requested = "default request value";
                ordered(least, "min value", request, requested, request, request);
                ordered(request, requested, most, "max value", request, request);
                ordered(request, requested, limit, "default limit value", request, request);
                ordered(least, "min value", limit, "default value", limit, least);
                ordered(limit, "default value", most, "max value", limit, most);
            }
            ratio(amount(RATIO), least, most);
        }

        private ValidatedField amount(String kind) {
            return item.at(kind).key(resource);
        }

        /// @param told the amount that errors name
        /// @param shown the amount that errors show
        private static void ordered(
                ValidatedField less,
                String lessName,
                ValidatedField more,
                String moreName,
                ValidatedField told,
                ValidatedField shown) {
            if (less.isPresent()
                    && more.isPresent()
                    && less.quantity().compareTo(more.quantity()) > 0) {
                told.invalid(
                        shown.text(),
                        "%s %s is greater than %s %s"
                                .formatted(lessName, less.text(), moreName, more.text()));
            }
        }

        private static void ratio(ValidatedField ratio, ValidatedField least, ValidatedField most) {
            if (!ratio.isPresent()) {
                return;
            }
            if (ratio.quantity().compareTo(BigDecimal.ONE) < 0) {
                ratio.invalid("ratio " + ratio.text() + " is less than 1");
            }
            if (least.isPresent() && most.isPresent() && least.quantity().signum() > 0) {
                BigDecimal highest =
                        most.quantity().divide(least.quantity(), 6, RoundingMode.HALF_EVEN);
                if (ratio.quantity().compareTo(highest) > 0) {
                    ratio.invalid(
                            String.format(
                                    Locale.ROOT,
                                    "ratio %s is greater than max/min = %.6f",
                                    ratio.text(),
                                    highest));
                }
            }
        }
    }
}
