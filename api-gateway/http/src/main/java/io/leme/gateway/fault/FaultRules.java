package io.leme.gateway.fault;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.TableColumn;
import io.leme.gateway.registry.memory.MemoryKind;
import io.leme.gateway.registry.memory.MemoryResource;
import io.leme.gateway.registry.memory.StrictField;
import java.time.InstantSource;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// The kind `FaultRule`, and the rules that are in force.
///
/// Threads: any reads the rules; their resource changes them one at a time.
public final class FaultRules implements MemoryKind<FaultSpec> {
    private static final int MAX_RULES = 200;

    private final InstantSource wallClock;
    private final LongSupplier nanoTime;

    /// In the order in which they were written.
    private volatile List<ActiveRule> active = List.of();

    /// @param wallClock of the times in Leases
    /// @param nanoTime measures the lag of watches
    public FaultRules(InstantSource wallClock, LongSupplier nanoTime) {
        this.wallClock = wallClock;
        this.nanoTime = nanoTime;
    }

    @Override
    public ResourceDefinition definition() {
        return MemoryResource.describe("faultrules", "FaultRule")
                .columns(
                        TableColumn.NAME,
                        TableColumn.text(
                                "Fault",
                                "What the rule injects.",
                                rule -> rule.at("/spec/fault").asText()),
                        TableColumn.text(
                                "Injected",
                                "The number of faults so far.",
                                rule -> rule.at("/status/injected").asText()),
                        TableColumn.AGE)
                .build();
    }

    @Override
    public int maxObjects() {
        return MAX_RULES;
    }

    @Override
    public FaultSpec parse(StrictField spec) {
        return FaultSpec.parse(spec);
    }

    @Override
    public Running start(String name, FaultSpec spec) {
        var rule = new ActiveRule(name, spec);
        active = Stream.concat(active.stream(), Stream.of(rule)).toList();
        return new Running() {
            @Override
            public ObjectNode status() {
                return rule.status();
            }

            @Override
            public void stop() {
                active = active.stream().filter(each -> !each.equals(rule)).toList();
                rule.stop();
            }
        };
    }

    InstantSource wallClock() {
        return wallClock;
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }

    List<ActiveRule> active() {
        return active;
    }

    /// Lets every rule count a target, so that its picks don't depend on those of others.
    static List<InjectedFault> pick(
            List<ActiveRule> rules, FaultTarget target, List<FaultType> possible) {
        return rules.stream().flatMap(rule -> rule.pick(target, possible).stream()).toList();
    }
}
