package io.leme.gateway.kind.validation;

import java.math.BigDecimal;

/// Validates resource requests and limits of containers.
final class ContainerResourceValidation {
    private ContainerResourceValidation() {}

    static void check(ValidatedField resources) {
        ValidatedField limits = resources.at("limits");
        ValidatedField requests = resources.at("requests");
        for (ValidatedField limit : limits.entries()) {
            amount(limit);
            if (limit.name().startsWith("hugepages-")
                    && !hasCompute(limits)
                    && !hasCompute(requests)) {
                resources.forbidden("HugePages require cpu or memory");
            }
        }
        for (ValidatedField request : requests.entries()) {
            String name = request.name();
            amount(request);
            ValidatedField limit = limits.key(name);
            if (!limit.isPresent()) {
                if (!mayOvercommit(name)) {
                    limits.required("Limit must be set for non overcommitable resources");
                }
                continue;
            }
            int order = request.quantity().compareTo(limit.quantity());
            if (!mayOvercommit(name) && order != 0) {
                requests.invalid(
                        request.text(), "must be equal to " + name + " limit of " + limit.text());
            } else if (order > 0) {
                requests.invalid(
                        request.text(),
                        "must be less than or equal to " + name + " limit of " + limit.text());
            }
        }
    }

    private static boolean hasCompute(ValidatedField amounts) {
        return amounts.value().has("cpu") || amounts.value().has("memory");
    }

    private static void amount(ValidatedField amount) {
        boolean standard = ResourceNameValidation.isOfContainers(amount.name());
        ResourceNameValidation.ofContainer(amount);
        BigDecimal number = amount.quantity();
        if (number.signum() < 0) {
            amount.invalid(amount.text(), "must be greater than or equal to 0");
        }
        boolean whole = standard || number.stripTrailingZeros().scale() <= 0;
        if (!whole) {
            amount.invalid(amount.text(), "must be an integer");
        }
    }

    /// Only resources of Kubernetes itself may have requests below their limits.
    private static boolean mayOvercommit(String name) {
        return ResourceNameValidation.isNative(name) && !name.startsWith("hugepages-");
    }
}
