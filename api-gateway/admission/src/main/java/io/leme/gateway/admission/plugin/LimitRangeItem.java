package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.pod.ResourceAmounts;
import io.leme.machinery.meta.format.Quantity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// One item of a limit range: the defaults of containers, and the limits of containers, pods or
/// claims.
///
/// @param type `Container`, `Pod` or `PersistentVolumeClaim`
/// @param item JSON of the item
record LimitRangeItem(String type, JsonNode item) {
    /// The type for claims, which have requests but no limits.
    static final String CLAIM = "PersistentVolumeClaim";

    private static final int RATIO_DECIMALS = 6;

    /// Requests and limits by the name of their resource.
    record Requirements(Map<String, BigDecimal> requests, Map<String, BigDecimal> limits) {
        static Requirements of(JsonNode container) {
            JsonNode resources = container.path("resources");
            return new Requirements(
                    ResourceAmounts.all(resources.path("requests")),
                    ResourceAmounts.all(resources.path("limits")));
        }
    }

    /// Sets the defaults of a container. A missing limit becomes the maximum; a missing request
    /// becomes the default limit, else the minimum.
    ///
    /// @param label `container` or `init container`
    /// @return what was set, in the words of the pod's annotation
    List<String> setDefaults(ObjectNode container, String label) {
        Map<String, JsonNode> limits = texts("max");
        limits.putAll(texts("default"));
        Map<String, JsonNode> requests = texts("min");
        requests.putAll(limits);
        requests.putAll(texts("defaultRequest"));
        ObjectNode resources = container.withObjectProperty("resources");
        String owner = " for " + label + " " + container.path("name").asText("");
        List<String> changes = new ArrayList<>();
        put(requests, resources, "requests")
                .ifPresent(names -> changes.add(names + " request" + owner));
        put(limits, resources, "limits").ifPresent(names -> changes.add(names + " limit" + owner));
        return changes;
    }

    private Map<String, JsonNode> texts(String field) {
        Map<String, JsonNode> texts = new TreeMap<>();
        item.path(field).properties().forEach(each -> texts.put(each.getKey(), each.getValue()));
        return texts;
    }

    /// @return the names of the amounts that were missing, if there were any
    private static Optional<String> put(
            Map<String, JsonNode> defaults, ObjectNode resources, String field) {
        defaults.keySet().removeIf(resources.path(field)::has);
        if (defaults.isEmpty()) {
            return Optional.empty();
        }
        resources.withObjectProperty(field).setAll(defaults);
        return Optional.of(String.join(", ", defaults.keySet()));
    }

    /// Checks requests and limits against the minimum and the maximum.
    void validate(Requirements given, List<String> errors) {
        texts("min").forEach((name, least) -> checkMinimum(name, least, given, errors));
        texts("max").forEach((name, most) -> checkMaximum(name, most, given, errors));
    }

    private void checkMinimum(
            String name, JsonNode least, Requirements given, List<String> errors) {
        String bound = "minimum %s usage per %s is %s".formatted(name, type, least.asText(""));
        BigDecimal request = given.requests().get(name);
        BigDecimal limit = given.limits().get(name);
        if (request == null) {
            errors.add(bound + ".  No request is specified");
        } else if (request.compareTo(Quantity.amountOrZero(least)) < 0) {
            errors.add(bound + ", but request is " + text(request, least));
        }
        if (limit != null && limit.compareTo(Quantity.amountOrZero(least)) < 0) {
            errors.add(bound + ", but limit is " + text(limit, least));
        }
    }

    private void checkMaximum(String name, JsonNode most, Requirements given, List<String> errors) {
        String bound = "maximum %s usage per %s is %s".formatted(name, type, most.asText(""));
        BigDecimal request = given.requests().get(name);
        BigDecimal limit = given.limits().get(name);
        if (request != null && request.compareTo(Quantity.amountOrZero(most)) > 0) {
            errors.add(bound + ", but request is " + text(request, most));
        }
        if (limit == null && !type.equals(CLAIM)) {
            errors.add(bound + ".  No limit is specified");
        }
        if (request == null && type.equals(CLAIM)) {
            errors.add(bound + ".  No request is specified");
        }
        if (limit != null && limit.compareTo(Quantity.amountOrZero(most)) > 0) {
            errors.add(bound + ", but limit is " + text(limit, most));
        }
    }

    /// Checks the ratios of limits to requests.
    void validateRatios(Requirements given, List<String> errors) {
        texts("maxLimitRequestRatio")
                .forEach((name, most) -> {
                    String bound =
                            "%s max limit to request ratio per %s is %s, but "
                                    .formatted(name, type, most.asText(""));
                    BigDecimal request = given.requests().getOrDefault(name, BigDecimal.ZERO);
                    BigDecimal limit = given.limits().getOrDefault(name, BigDecimal.ZERO);
                    if (request.signum() == 0) {
                        errors.add(bound + "no request is specified or request is 0");
                    } else if (limit.signum() == 0) {
                        errors.add(bound + "no limit is specified or limit is 0");
                    } else if (limit.compareTo(request.multiply(Quantity.amountOrZero(most))) > 0) {
                        BigDecimal ratio =
                                limit.divide(request, RATIO_DECIMALS, RoundingMode.HALF_EVEN);
                        errors.add(bound + "provided ratio is " + ratio.toPlainString());
                    }
                });
    }

    /// @param bound its suffixes, binary or decimal, are used
    private static String text(BigDecimal amount, JsonNode bound) {
        return ResourceAmounts.text(amount, bound.asText(""));
    }
}
