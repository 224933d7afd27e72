package io.leme.simulation.node.assumed;

import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.SimulationKeys;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/// The annotation of a namespace that says which objects are assumed in it. Each line is
/// `RESOURCE/NAME by WRITER`; the name `*` stands for any object that does not exist.
///
/// Threads: any.
record AssumptionStore(ApiClient client, Informer namespaces) {
    static final String ANNOTATION = SimulationKeys.PREFIX + "assumed";
    static final String ANY = "*";

    /// Beyond this many, the oldest are forgotten.
    static final int MAX_ENTRIES = 200;

    private static final String BY = " by ";

    /// @param writer such as `Job create-certificate`
    record Assumption(ConfigKind kind, String name, String writer) {}

    boolean isEmpty(String namespace) {
        return namespaces.get("", namespace).flatMap(each -> each.annotation(ANNOTATION)).isEmpty();
    }

    /// Who would have written the object.
    ///
    /// @param exists whether it exists, and only lacks a key
    Optional<String> writer(String namespace, ConfigKind kind, String name, boolean exists) {
        Map<String, String> entries =
                namespaces
                        .get("", namespace)
                        .map(AssumptionStore::read)
                        .orElseGet(LinkedHashMap::new);
        return Optional.ofNullable(entries.get(key(kind, name)))
                .or(() -> Optional.ofNullable(exists ? null : entries.get(key(kind, ANY))));
    }

    /// The first writer of an object stays, so that a Job that runs again causes no write.
    ///
    /// @throws ApiException if the namespace can't be changed
    void add(String namespace, List<Assumption> assumptions) {
        if (assumptions.isEmpty()) {
            return;
        }
        client.find(ApiKind.NAMESPACE, new NamespacedName("", namespace))
                .ifPresent(stored -> {
                    SequencedMap<String, String> entries = read(stored);
                    assumptions.forEach(each ->
                            entries.putIfAbsent(key(each.kind(), each.name()), each.writer()));
                    String text =
                            entries.entrySet().stream()
                                    .skip(Math.max(0, entries.size() - MAX_ENTRIES))
                                    .map(each -> each.getKey() + BY + each.getValue())
                                    .collect(Collectors.joining("\n"));
                    client.update(
                            stored,
                            tree -> tree.withObject("/metadata/annotations").put(ANNOTATION, text));
                });
    }

    private static SequencedMap<String, String> read(KubeObject namespace) {
        SequencedMap<String, String> entries = new LinkedHashMap<>();
        namespace
                .annotation(ANNOTATION)
                .orElse("")
                .lines()
                .map(line -> line.strip().split(BY, 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> entries.put(parts[0], parts[1]));
        return entries;
    }

    private static String key(ConfigKind kind, String name) {
        return kind.api().resource() + "/" + name;
    }

    /// The Job of a pod, or else the pod.
    static String writerOf(KubeObject pod) {
        return pod.controller()
                .filter(owner -> owner.is(ApiKind.JOB))
                .map(job -> "Job " + job.name())
                .orElseGet(() -> "Pod " + pod.name());
    }
}
