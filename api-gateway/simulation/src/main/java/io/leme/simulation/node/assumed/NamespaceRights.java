package io.leme.simulation.node.assumed;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelSelector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What service accounts may do in one namespace, by the bindings that name them. It is read from
/// the server, because Helm creates the role of a hook just before the hook.
///
/// Threads: one.
final class NamespaceRights {

    private final ApiClient client;
    private final String namespace;
    private final Map<NamespacedName, List<JsonNode>> roleReferences = new LinkedHashMap<>();
    private final Map<NamespacedName, AccountRights> known = new HashMap<>();

    NamespaceRights(ApiClient client, String namespace) {
        this.client = client;
        this.namespace = namespace;
        client.listReadable(ApiKind.ROLE_BINDING, namespace, LabelSelector.EVERYTHING)
                .forEach(this::add);
        client.listReadable(ApiKind.CLUSTER_ROLE_BINDING, "", LabelSelector.EVERYTHING)
                .forEach(this::add);
    }

    private void add(KubeObject binding) {
        for (JsonNode subject : binding.tree().path("subjects")) {
            if (subject.path("kind").asText("").equals(ApiKind.SERVICE_ACCOUNT.kind())) {
                var account =
                        new NamespacedName(
                                subject.path("namespace").asText(binding.namespace()),
                                subject.path("name").asText(""));
                roleReferences
                        .computeIfAbsent(account, _ -> new ArrayList<>())
                        .add(binding.tree().path("roleRef"));
            }
        }
    }

    static NamespacedName accountOf(KubeObject pod) {
        String name = pod.asPod().serviceAccountName();
        return new NamespacedName(pod.namespace(), name.isEmpty() ? "default" : name);
    }

    /// Those that have a role here, also if they are of another namespace.
    Set<NamespacedName> accounts() {
        return roleReferences.keySet();
    }

    AccountRights of(NamespacedName account) {
        return known.computeIfAbsent(
                account,
                _ ->
                        new AccountRights(
                                roleReferences.getOrDefault(account, List.of()).stream()
                                        .flatMap(reference -> role(reference).stream())
                                        .flatMap(role -> role.tree().path("rules").valueStream())
                                        .toList()));
    }

    private Optional<KubeObject> role(JsonNode reference) {
        boolean local = reference.path("kind").asText("").equals(ApiKind.ROLE.kind());
        return client.find(
                local ? ApiKind.ROLE : ApiKind.CLUSTER_ROLE,
                new NamespacedName(local ? namespace : "", reference.path("name").asText("")));
    }
}
