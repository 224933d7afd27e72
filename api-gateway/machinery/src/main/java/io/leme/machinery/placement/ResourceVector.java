package io.leme.machinery.placement;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.format.Quantity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.LongBinaryOperator;

/// Amounts of resources. CPU is in thousandths of a core, everything else in whole units, rounded
/// up. An amount that a `long` can't hold counts as the largest one that it can.
///
/// @param others by name: `pods`, huge pages and extended resources
public record ResourceVector(
        long milliCpu, long memory, long ephemeralStorage, Map<String, Long> others) {
    public static final String CPU = "cpu";
    public static final String MEMORY = "memory";
    public static final String EPHEMERAL_STORAGE = "ephemeral-storage";
    public static final String PODS = "pods";
    public static final ResourceVector NONE = new ResourceVector(0, 0, 0, Map.of());

    private static final BigDecimal LARGEST = BigDecimal.valueOf(Long.MAX_VALUE);
    static final int MILLI_DIGITS = 3;

    public ResourceVector {
        others = Map.copyOf(others);
    }

    /// Reads an object of quantities by resource name; an absent one has no amounts.
    public static ResourceVector of(JsonNode quantities) {
        ResourceVector list = NONE;
        for (Map.Entry<String, JsonNode> entry : quantities.properties()) {
            list = list.with(entry.getKey(), amount(entry.getKey(), entry.getValue()));
        }
        return list;
    }

    /// The resources that a node offers to pods.
    public static ResourceVector allocatable(KubeObject node) {
        return of(node.asNode().allocatable());
    }

    /// A quantity in the unit of its resource; zero if it is absent.
    public static long amount(String resource, JsonNode quantity) {
        return Quantity.amount(quantity.asText("0"))
                .map(exact -> inUnits(resource, exact))
                .orElse(0L);
    }

    /// @param amounts CPU in cores
    static ResourceVector roundedUp(Map<String, BigDecimal> amounts) {
        ResourceVector vector = NONE;
        for (Map.Entry<String, BigDecimal> entry : amounts.entrySet()) {
            vector = vector.with(entry.getKey(), inUnits(entry.getKey(), entry.getValue()));
        }
        return vector;
    }

    private static long inUnits(String resource, BigDecimal amount) {
        BigDecimal units = resource.equals(CPU) ? amount.movePointRight(MILLI_DIGITS) : amount;
        return units.setScale(0, RoundingMode.CEILING).min(LARGEST).longValue();
    }

    public long get(String resource) {
        return switch (resource) {
            case CPU -> milliCpu;
            case MEMORY -> memory;
            case EPHEMERAL_STORAGE -> ephemeralStorage;
            default -> others.getOrDefault(resource, 0L);
        };
    }

    public ResourceVector with(String resource, long amount) {
        return switch (resource) {
            case CPU -> new ResourceVector(amount, memory, ephemeralStorage, others);
            case MEMORY -> new ResourceVector(milliCpu, amount, ephemeralStorage, others);
            case EPHEMERAL_STORAGE -> new ResourceVector(milliCpu, memory, amount, others);
            default -> {
                Map<String, Long> changed = new HashMap<>(others);
                changed.put(resource, amount);
                yield new ResourceVector(milliCpu, memory, ephemeralStorage, changed);
            }
        };
    }

    public ResourceVector plus(ResourceVector other) {
        return combine(other, (a, b) -> a > Long.MAX_VALUE - b ? Long.MAX_VALUE : a + b);
    }

    /// No amount falls below zero.
    public ResourceVector minus(ResourceVector other) {
        return combine(other, (a, b) -> Math.max(0, a - b));
    }

    /// Whether an amount is the largest possible one, so that a sum may have been cut off.
    public boolean isCapped() {
        return Math.max(milliCpu, Math.max(memory, ephemeralStorage)) == Long.MAX_VALUE
                || others.containsValue(Long.MAX_VALUE);
    }

    /// The resources of which these requests need more than is free: first CPU, memory and
    /// ephemeral storage, then the others by name.
    public List<String> exceeding(ResourceVector free) {
        if (others.isEmpty()
                && milliCpu <= free.milliCpu
                && memory <= free.memory
                && ephemeralStorage <= free.ephemeralStorage) {
            return List.of();
        }
        List<String> names = new ArrayList<>(List.of(CPU, MEMORY, EPHEMERAL_STORAGE));
        names.addAll(new TreeSet<>(others.keySet()));
        names.removeIf(name -> get(name) <= free.get(name));
        return names;
    }

    private ResourceVector combine(ResourceVector other, LongBinaryOperator operator) {
        Map<String, Long> combined = other.others.isEmpty() ? others : new HashMap<>(others);
        other.others.forEach(
                (name, amount) -> combined.put(name, operator.applyAsLong(get(name), amount)));
        return new ResourceVector(
                operator.applyAsLong(milliCpu, other.milliCpu),
                operator.applyAsLong(memory, other.memory),
                operator.applyAsLong(ephemeralStorage, other.ephemeralStorage),
                combined);
    }
}
