package io.leme.test;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/// Deletes the objects that a test has left on a shared server, with their finalizers, because the
/// operator that would remove those has ended with the test.
///
/// The server's history names the objects and their authors in one request, where lists would take
/// one for each kind. A server without a history only has its namespaces deleted.
final class Leftovers {
    /// The moment before all changes.
    static final String OLDEST = "oldest";

    private static final String HISTORY = "/apis/history.leme.io/v1alpha1/";
    private static final String NAMESPACES = "/api/v1/namespaces/";
    private static final String NAMESPACE_RESOURCE = "namespaces.";
    private static final String DEFINITIONS = "customresourcedefinitions.apiextensions.k8s.io";

    /// The empty name is that of cluster-scoped objects.
    private static final Set<String> SHARED_NAMESPACES =
            Set.of("", "default", "kube-system", "kube-public", "kube-node-lease");

    /// An unknown author, the server's components, and the accounts of its controllers. The other
    /// accounts in `kube-system` are those of [Faults].
    private static final Pattern SERVER_USERS =
            Pattern.compile(
                    "|system:(?!serviceaccount:).*"
                            + "|system:serviceaccount:kube-system:(?!leme-test-).*");

    private static final Pattern SERVER_FINALIZERS =
            Pattern.compile("(.+\\.)?(kubernetes|k8s)\\.io/.*");

    /// How long a deleted webhook or policy may go on refusing requests.
    private static final Duration ADMISSION_DELAY = Duration.ofSeconds(2);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(20);

    private final KubernetesRequests requests;

    /// Deleted namespaces with objects that the server has refused to delete.
    private final Set<String> unemptied = ConcurrentHashMap.newKeySet();

    /// The end of the last [#ADMISSION_DELAY].
    private volatile long retryUntilNanos = System.nanoTime();

    /// One write of an object.
    private record Change(Json json) {
        String namespace() {
            return json.text("object", "namespace");
        }

        String name() {
            return json.text("object", "name");
        }

        /// The plural and the group, as in the name of a custom resource definition.
        String resource() {
            return json.text("object", "resource") + "." + json.text("object", "group");
        }

        String path() {
            String version = json.text("object", "apiVersion");
            return (version.contains("/") ? "/apis/" : "/api/")
                    + version
                    + (namespace().isEmpty() ? "" : "/namespaces/" + namespace())
                    + ("/" + json.text("object", "resource") + "/" + encode(name()));
        }

        /// The address of a Service has the author of the Service, and is deleted with it.
        boolean isByTest() {
            return !SERVER_USERS.matcher(json.text("author", "user")).matches()
                    && !json.text("author", "client").equals(KubernetesRequests.USER_AGENT)
                    && !resource().equals("ipaddresses.networking.k8s.io");
        }
    }

    Leftovers(KubernetesRequests requests) {
        this.requests = requests;
    }

    /// The present moment.
    String now() {
        return requests.find(HISTORY + "moments/now")
                .map(moment -> moment.text("revision"))
                .orElse(OLDEST);
    }

    /// Returns when the namespace is empty. The server removes it some seconds later.
    ///
    /// @param since the moment of its creation
    /// @return whether it is empty
    boolean deleteNamespace(String name, String since) {
        boolean empty = attempt(() -> requests.delete(NAMESPACES + name));
        Set<String> deleted = new HashSet<>();
        // A write that was admitted before the deletion of the namespace may be stored after it.
        for (int before = -1; empty && deleted.size() > before; ) {
            before = deleted.size();
            for (Change each : existing("since=" + since + ",object.namespace=" + name)) {
                if (deleted.add(each.path())) {
                    empty &= attempt(() -> delete(each));
                }
            }
        }
        if (!empty) {
            unemptied.add(name);
        }
        return empty;
    }

    /// Deletes what tests have created since a moment: namespaces with their content, custom
    /// resource definitions with their objects, other cluster-scoped objects, and objects in the
    /// namespaces that every cluster has. By default only those with an operator's finalizer go,
    /// because a suite may install the others once for all of its tests.
    void deleteSharedObjects(String since) {
        List<Change> all = existing("since=" + since);
        boolean everything = Boolean.getBoolean("leme.deleteSharedObjects");
        Set<String> namespaces = new HashSet<>(SHARED_NAMESPACES);
        all.stream()
                .filter(each -> each.isByTest() && each.resource().equals(NAMESPACE_RESOURCE))
                .forEach(each -> namespaces.add(each.name()));
        List<Change> shared =
                all.stream()
                        .filter(each -> each.isByTest() && namespaces.contains(each.namespace()))
                        .filter(each -> everything || hasOperatorFinalizer(each))
                        .toList();
        deleteAdmissionRules(shared);
        for (Change each : all) {
            if (each.resource().equals(NAMESPACE_RESOURCE) && unemptied.remove(each.name())) {
                deleteNamespace(each.name(), since);
            }
        }
        for (Change each : shared) {
            if (!each.resource().equals(NAMESPACE_RESOURCE)) {
                attempt(() -> deleteWithInstances(each, all));
            } else if (deleteNamespace(each.name(), since)) {
                attempt(() -> finalizeNamespace(each));
            }
        }
    }

    /// An object that can't be read, as without its conversion webhook, can't be deleted either.
    private boolean hasOperatorFinalizer(Change object) {
        List<Json> finalizers = new ArrayList<>();
        attempt(() ->
                requests.find(object.path())
                        .ifPresent(
                                found -> finalizers.addAll(found.items("metadata", "finalizers"))));
        return finalizers.stream()
                .anyMatch(each -> !SERVER_FINALIZERS.matcher(each.text()).matches());
    }

    /// They go first, because a webhook that has ended with its test refuses all requests.
    private void deleteAdmissionRules(List<Change> objects) {
        for (Change each : objects) {
            if (each.resource().endsWith(".admissionregistration.k8s.io")) {
                attempt(() -> delete(each));
                retryUntilNanos = System.nanoTime() + ADMISSION_DELAY.toNanos();
            }
        }
    }

    private void deleteWithInstances(Change object, List<Change> all) {
        if (object.resource().equals(DEFINITIONS)) {
            all.stream()
                    .filter(each -> each.resource().equals(object.name()))
                    .forEach(this::delete);
        }
        delete(object);
    }

    /// Does not wait for the server, because the next test may create a namespace of this name.
    private void finalizeNamespace(Change namespace) {
        Map<String, ?> bare = Map.of("metadata", Map.of("name", namespace.name()));
        requests.sendIfPresent(
                "PUT", namespace.path() + "/finalize", "application/json", Json.write(bare));
        delete(namespace);
    }

    /// The finalizers go after the deletion has begun, because nobody can add one then.
    private void delete(Change object) {
        Optional<Json> left =
                requests.sendIfPresent(
                        "DELETE",
                        object.path(),
                        "application/json",
                        "{\"gracePeriodSeconds\":0,\"propagationPolicy\":\"Background\"}");
        if (left.isPresent() && !left.get().items("metadata", "finalizers").isEmpty()) {
            requests.sendIfPresent(
                    "PATCH",
                    object.path(),
                    "application/merge-patch+json",
                    "{\"metadata\":{\"finalizers\":null}}");
        }
    }

    /// A refusal is printed and fails no test, because a policy of its class may forbid deletions.
    private boolean attempt(Runnable deletion) {
        while (true) {
            try {
                deletion.run();
                return true;
            } catch (IllegalStateException refusal) {
                if (System.nanoTime() - retryUntilNanos >= 0) {
                    System.err.println(
                            "leme: an object outlives its test: " + refusal.getMessage());
                    return false;
                }
                LockSupport.parkNanos(RETRY_PAUSE.toNanos());
            }
        }
    }

    /// The creations of the objects that exist now, and did not before the selected changes.
    private List<Change> existing(String selector) {
        String changes = HISTORY + "changes?limit=1000&fieldSelector=" + encode(selector);
        Map<String, Change> firstChanges = new LinkedHashMap<>();
        Map<String, String> lastTypes = new HashMap<>();
        String next = "";
        do {
            Json page =
                    requests.find(changes + "&continue=" + encode(next))
                            .orElseGet(() -> Json.parse("{}"));
            for (Json change : page.items("items")) {
                var object = new Change(change);
                firstChanges.put(object.path(), object);
                lastTypes.putIfAbsent(object.path(), change.text("type"));
            }
            next = page.text("metadata", "continue");
        } while (!next.isEmpty());
        return firstChanges.values().stream()
                .filter(each -> each.json().text("type").equals("Added"))
                .filter(each -> !"Deleted".equals(lastTypes.get(each.path())))
                .toList();
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
