package io.leme.gateway.kind.validation;

import io.leme.machinery.meta.format.NameRules;
import java.util.List;
import java.util.Set;

/// Validates amounts of resources: their names, which are the keys of a map, and quantities.
public final class ResourceNameValidation {
    private static final Set<String> OF_CONTAINERS = Set.of("cpu", "memory", "ephemeral-storage");

    /// The resources that quotas count.
    private static final Set<String> OF_QUOTAS =
            Set.of(
                    "cpu",
                    "memory",
                    "ephemeral-storage",
                    "requests.cpu",
                    "requests.memory",
                    "requests.storage",
                    "requests.ephemeral-storage",
                    "limits.cpu",
                    "limits.memory",
                    "limits.ephemeral-storage",
                    "pods",
                    "resourcequotas",
                    "services",
                    "replicationcontrollers",
                    "secrets",
                    "persistentvolumeclaims",
                    "configmaps",
                    "services.nodeports",
                    "services.loadbalancers");

    /// The resources of which there is a whole number.
    private static final Set<String> WHOLE =
            Set.of(
                    "pods",
                    "resourcequotas",
                    "services",
                    "replicationcontrollers",
                    "secrets",
                    "configmaps",
                    "persistentvolumeclaims",
                    "services.nodeports",
                    "services.loadbalancers");

    private ResourceNameValidation() {}

    /// Any resource that Kubernetes knows, or one with a domain.
    public static void any(ValidatedField amount) {
        String name = amount.name();
        List<String> problems = NameRules.qualifiedName(name);
        problems.forEach(problem -> amount.invalid(name, problem));
        boolean standard = isOfQuotas(name) || name.equals("storage");
        if (problems.isEmpty() && !name.contains("/") && !standard) {
            amount.invalid(name, "must be a standard resource type or fully qualified");
        }
    }

    /// A resource that containers can request.
    public static void ofContainer(ValidatedField amount) {
        any(amount);
        String name = amount.name();
        if (!name.contains("/") && !isOfContainers(name)) {
            amount.invalid(name, "must be a standard resource for containers");
        } else if (!isNative(name) && name.startsWith("requests.")) {
            amount.invalid(name, "doesn't follow extended resource name standard");
        }
    }

    /// A resource that quotas count, and its quantity.
    public static void ofQuota(ValidatedField amount) {
        any(amount);
        String name = amount.name();
        if (!name.contains("/") && !isOfQuotas(name)) {
            amount.invalid(name, "must be a standard resource for quota");
        }
        amount(amount);
    }

    /// A quantity that is not negative, and whole if its resource can't be divided.
    public static void amount(ValidatedField amount) {
        String name = amount.name();
        quantity(amount);
        boolean whole = WHOLE.contains(name) || !isNative(name);
        if (whole && amount.quantity().stripTrailingZeros().scale() > 0) {
            amount.invalid("must be an integer");
        }
    }

    /// A quantity that is not negative.
    public static void quantity(ValidatedField amount) {
        if (amount.quantity().signum() < 0) {
            amount.invalid("must be greater than or equal to 0");
        }
    }

    public static boolean isOfQuotas(String name) {
        return OF_QUOTAS.contains(name)
                || name.startsWith("hugepages-")
                || name.startsWith("requests.hugepages-");
    }

    static boolean isOfContainers(String name) {
        return OF_CONTAINERS.contains(name) || name.startsWith("hugepages-");
    }

    /// Whether it is a resource of Kubernetes itself.
    public static boolean isNative(String name) {
        return !name.contains("/") || name.contains("kubernetes.io/");
    }
}
