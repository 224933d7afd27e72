package io.leme.gateway.placement;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/// The tolerations of a pod.
public record Tolerations(List<Entry> entries) {
    public Tolerations {
        entries = List.copyOf(entries);
    }

    /// One toleration. An empty key or effect stands for all.
    ///
    /// @param seconds how long a `NoExecute` taint is tolerated; empty for ever
    public record Entry(
            String key, String operator, String value, String effect, OptionalLong seconds) {
        static Entry of(JsonNode toleration) {
            JsonNode seconds = toleration.path("tolerationSeconds");
            return new Entry(
                    toleration.path("key").asText(""),
                    toleration.path("operator").asText(""),
                    toleration.path("value").asText(""),
                    toleration.path("effect").asText(""),
                    seconds.isNumber() ? OptionalLong.of(seconds.asLong()) : OptionalLong.empty());
        }

        public boolean tolerates(Taint taint) {
            return (effect.isEmpty() || effect.equals(taint.effect()))
                    && (key.isEmpty() || key.equals(taint.key()))
                    && switch (operator) {
                        case "Exists" -> true;
                        case "", "Equal" -> value.equals(taint.value());
                        default -> false;
                    };
        }
    }

    public static Tolerations of(JsonNode podSpec) {
        return new Tolerations(podSpec.path("tolerations").valueStream().map(Entry::of).toList());
    }

    /// The first toleration of the taint, whose seconds count for an eviction.
    public Optional<Entry> find(Taint taint) {
        for (Entry entry : entries) {
            if (entry.tolerates(taint)) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    public boolean tolerate(Taint taint) {
        return find(taint).isPresent();
    }

    /// Whether all `NoSchedule` and `NoExecute` taints are tolerated.
    public boolean allowScheduling(List<Taint> taints) {
        return tolerateAll(taints, Taint::preventsScheduling);
    }

    /// Whether all `NoExecute` taints are tolerated, at least for a time.
    public boolean allowRunning(List<Taint> taints) {
        return tolerateAll(taints, Taint::evicts);
    }

    private boolean tolerateAll(List<Taint> taints, Predicate<Taint> counts) {
        for (Taint taint : taints) {
            if (counts.test(taint) && !tolerate(taint)) {
                return false;
            }
        }
        return true;
    }
}
