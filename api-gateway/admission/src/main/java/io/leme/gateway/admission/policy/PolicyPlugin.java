package io.leme.gateway.admission.policy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.RuleSink;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.User;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A plugin that holds the policies of one kind with their bindings, in the order of their names.
/// Those from files come first.
///
/// Thread-safe: one thread for each kind of object writes, all requests read.
public abstract sealed class PolicyPlugin<R> implements AdmissionPlugin
        permits MutatingPolicies, ValidatingPolicies {
    final PolicyContext context;
    private final AdmissionPolicy.RuleCompiler<R> compiler;
    private final TreeMap<String, AdmissionPolicy<R>> policies = new TreeMap<>();
    private final TreeMap<String, PolicyBinding> bindings = new TreeMap<>();
    private volatile List<BoundPolicy<R>> ofFiles = List.of();
    private volatile List<BoundPolicy<R>> bound = List.of();

    /// A policy with at least one binding.
    record BoundPolicy<R>(AdmissionPolicy<R> policy, List<PolicyBinding> bindings) {}

    PolicyPlugin(PolicyContext context, AdmissionPolicy.RuleCompiler<R> compiler) {
        this.context = context;
        this.compiler = compiler;
    }

    /// Receives the policies.
    public RuleSink policies() {
        return new Sink<>(
                policies,
                (name, object) -> AdmissionPolicy.of(name, object, context.language(), compiler));
    }

    /// Receives the bindings of the policies.
    public RuleSink bindings() {
        return new Sink<>(bindings, PolicyBinding::of);
    }

    /// Replaces the policies and bindings that come from files. They refer only to each other.
    ///
    /// @param manifests in the order of their names
    public synchronized void setStatic(List<ObjectNode> manifests) {
        List<AdmissionPolicy<R>> read = new ArrayList<>();
        List<PolicyBinding> binding = new ArrayList<>();
        for (ObjectNode each : manifests) {
            String name = ObjectMeta.of(each).name();
            if (each.path("spec").has("policyName")) {
                binding.add(PolicyBinding.of(name, each));
            } else {
                read.add(AdmissionPolicy.of(name, each, context.language(), compiler));
            }
        }
        ofFiles = bind(read, binding).toList();
        publish();
    }

    @Override
    public boolean handlesConnect() {
        return true;
    }

    /// Keeps the objects of one kind.
    private final class Sink<T> implements RuleSink {
        private final Map<String, T> objects;
        private final BiFunction<String, ObjectNode, T> reader;

        Sink(Map<String, T> objects, BiFunction<String, ObjectNode, T> reader) {
            this.objects = objects;
            this.reader = reader;
        }

        @Override
        public void put(String name, ObjectNode object) {
            T read = reader.apply(name, object);
            synchronized (PolicyPlugin.this) {
                objects.put(name, read);
                publish();
            }
        }

        @Override
        public void remove(String name) {
            synchronized (PolicyPlugin.this) {
                objects.remove(name);
                publish();
            }
        }
    }

    private void publish() {
        bound =
                Stream.concat(ofFiles.stream(), bind(policies.values(), bindings.values()))
                        .toList();
    }

    private static <R> Stream<BoundPolicy<R>> bind(
            Collection<AdmissionPolicy<R>> policies, Collection<PolicyBinding> bindings) {
        Map<String, List<PolicyBinding>> byPolicy =
                bindings.stream().collect(Collectors.groupingBy(PolicyBinding::policy));
        return policies.stream()
                .filter(policy -> byPolicy.containsKey(policy.name()))
                .map(policy ->
                        new BoundPolicy<>(policy, byPolicy.getOrDefault(policy.name(), List.of())));
    }

    /// The policies that may be about a request. Only those from files are about policies and their
    /// bindings, so that nobody can lock everyone out. None is about the gateway's own objects.
    List<BoundPolicy<R>> policiesFor(AdmissionRequest request) {
        List<BoundPolicy<R>> all = bound;
        if (all.isEmpty() || request.requester().equals(User.GATEWAY)) {
            return List.of();
        }
        return request.isOfPolicy() ? ofFiles : all;
    }
}
