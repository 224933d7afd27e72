package io.leme.simulation.node.assumed;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.apiclient.OwnerReference;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.view.PodPhase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One search for the simulated pods that would write the objects missing in a namespace.
///
/// Threads: one.
final class WriterSearch {
    private static final ApiKind DEFINITION =
            ApiKind.v1(
                    "apiextensions.k8s.io",
                    "CustomResourceDefinition",
                    "customresourcedefinitions");

    /// Where custom objects usually say which Secret their controller writes.
    private static final List<String> TARGETS =
            List.of(
                    "/secretName",
                    "/target/name",
                    "/destination/name",
                    "/writeConnectionSecretToRef/name");

    private static final ObjectIndex ACCOUNT =
            new ObjectIndex(pod -> List.of(NamespaceRights.accountOf(pod).toString()));

    private final ApiClient client;
    private final Informer pods;
    private final Informer nodes;
    private final String namespace;
    private final NamespaceRights rights;
    private final List<Candidate> candidates = new ArrayList<>();
    private @Nullable Map<String, String> declared;

    private record Candidate(KubeObject pod, PodCommands commands) {}

    WriterSearch(ControllerContext context, ApiClient client, String namespace) {
        this.client = client;
        this.pods = context.informer(ApiKind.POD);
        this.nodes = context.informer(ApiKind.NODE);
        this.namespace = namespace;
        this.rights = new NamespaceRights(client, namespace);
        Set<String> owners = new HashSet<>();
        for (KubeObject pod : pods.in(namespace)) {
            // Replicas are alike, so one of them is enough.
            String owner = pod.controller().map(OwnerReference::uid).orElse(pod.uid());
            if (!owners.contains(owner)) {
                started(pod)
                        .ifPresent(commands -> {
                            owners.add(owner);
                            candidates.add(new Candidate(pod, commands));
                        });
            }
        }
    }

    /// @param exists whether the object exists, and only lacks a key
    Optional<String> writer(ConfigKind kind, String name, boolean exists) {
        return candidates.stream()
                .filter(each -> writes(each, kind, name, exists))
                .map(each -> AssumptionStore.writerOf(each.pod()))
                .findFirst()
                .or(() ->
                        Optional.ofNullable(
                                kind == ConfigKind.SECRET && !exists
                                        ? declared().get(name)
                                        : null));
    }

    private boolean writes(Candidate candidate, ConfigKind kind, String name, boolean exists) {
        if (!exists
                && candidate.pod().asPod().is(PodPhase.SUCCEEDED)
                && candidate.commands().mentionsAs(kind, name)) {
            return true;
        }
        AccountRights own = rights.of(NamespaceRights.accountOf(candidate.pod()));
        return (exists ? own.mayChange(kind, name) : own.mayCreate(kind))
                && (own.names(kind).contains(name) || candidate.commands().mentions(name));
    }

    /// Empty for a pod of a real node, whose containers really run.
    private Optional<PodCommands> started(KubeObject pod) {
        return nodes.get("", pod.asPod().nodeName())
                .filter(node -> node.asNode().isSimulated() && !pod.asPod().is(PodPhase.FAILED))
                .flatMap(_ -> PodCommands.ofStarted(pod));
    }

    /// Maps each Secret that a custom object such as a Certificate asks for to its writer. Only
    /// kinds with a running controller count.
    private Map<String, String> declared() {
        if (declared == null) {
            Map<String, String> writers = new HashMap<>();
            rights.accounts().stream()
                    .filter(this::hasRunningPod)
                    .map(rights::of)
                    .filter(own -> own.mayCreate(ConfigKind.SECRET))
                    .flatMap(AccountRights::controlledResources)
                    .distinct()
                    .flatMap(resource -> objects(resource).stream())
                    .forEach(object -> {
                        String writer =
                                "the controller of " + object.kind().kind() + " " + object.name();
                        target(object).ifPresent(name -> writers.putIfAbsent(name, writer));
                    });
            declared = writers;
        }
        return declared;
    }

    private boolean hasRunningPod(NamespacedName account) {
        return pods.indexed(ACCOUNT, account.toString()).stream()
                .anyMatch(pod -> pod.asPod().isActive() && started(pod).isPresent());
    }

    /// A kind such as SealedSecret gives its own name to the Secret.
    private static Optional<String> target(KubeObject object) {
        return TARGETS.stream()
                .map(pointer -> object.spec().at(pointer).asText(""))
                .filter(name -> !name.isEmpty())
                .findFirst()
                .or(() ->
                        Optional.of(object.name())
                                .filter(_ -> object.kind().kind().endsWith("Secret")));
    }

    private List<KubeObject> objects(String resource) {
        try {
            return client.find(DEFINITION, new NamespacedName("", resource))
                    .map(KubeObject::spec)
                    .filter(spec -> spec.path("scope").asText("").equals("Namespaced"))
                    .flatMap(WriterSearch::storedKind)
                    .map(kind -> client.listReadable(kind, namespace, LabelSelector.EVERYTHING))
                    .orElse(List.of());
        } catch (ApiException _) {
            // A kind that is not served must not hide the others. The search is repeated.
            return List.of();
        }
    }

    private static Optional<ApiKind> storedKind(JsonNode definition) {
        return definition
                .path("versions")
                .valueStream()
                .filter(each -> each.path("storage").asBoolean())
                .findFirst()
                .map(version ->
                        new ApiKind(
                                definition.path("group").asText(""),
                                version.path("name").asText(""),
                                definition.at("/names/kind").asText(""),
                                definition.at("/names/plural").asText("")));
    }
}
