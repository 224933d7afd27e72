package io.leme.test;

import io.leme.test.fault.Fault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A user of the API server whose requests can be given faults. Other users are not affected.
///
/// ```java
/// @Test
/// void retries(KubernetesClient client, Faults faults) {
///     faults.inject(Fault.conflict().on(Verb.UPDATE).times(2));
///     ...
/// }
/// ```
///
/// The clients of a JUnit test that asks for this object are this user, unless they are marked
/// [Calm][io.leme.test.fault.Calm]. Other code gets one from [Leme#newFaults], and connects with
/// [#kubeconfig]. The user is a service account with the role `cluster-admin`.
public final class Faults implements AutoCloseable {
    private static final String RULES = "/apis/simulation.leme.io/v1alpha1/faultrules";
    private static final String BINDINGS = "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings";
    private static final String REVIEWS = "/apis/authorization.k8s.io/v1/subjectaccessreviews";

    /// Not the namespace of the test, whose objects the test may count or delete.
    private static final String HOME = "kube-system";

    private static final String ACCOUNTS = "/api/v1/namespaces/" + HOME + "/serviceaccounts";
    private static final Duration TOKEN_LIFETIME = Duration.ofDays(365);

    private final KubernetesServer server;
    private final KubernetesRequests requests;
    private final String namespace;
    private final String account = "leme-test-" + UUID.randomUUID();
    private final String token;
    private final List<Rule> rules = new ArrayList<>();

    /// A test that [Leme#underChaos] runs.
    @FunctionalInterface
    public interface Scenario {
        /// @param faults the user that meets the chaos, with a new namespace
        void run(Faults faults) throws Exception;
    }

    /// A fault that is in force until it is closed, or its [Faults] are.
    public final class Rule implements AutoCloseable {
        private final String path;

        /// The last state of a closed rule, which the server no longer has.
        private @Nullable Json last;

        private Rule(String path) {
            this.path = path;
        }

        /// How often the fault was injected so far.
        public long count() {
            String count = state().text("status", "injected");
            return count.isEmpty() ? 0 : Long.parseLong(count);
        }

        /// A line for each of the injected faults, or for the last 200.
        public List<String> injected() {
            return state().items("status", "faults").stream().map(line -> line.text()).toList();
        }

        /// Ends the fault. Requests that start afterwards do not meet it.
        @Override
        public synchronized void close() {
            if (last == null) {
                last = state();
                requests.delete(path);
            }
        }

        private synchronized Json state() {
            return last != null ? last : requests.find(path).orElseGet(() -> Json.parse("{}"));
        }
    }

    /// Creates the user, and returns when it has its rights.
    Faults(KubernetesServer server, String namespace) {
        this.server = server;
        this.requests = server.requests();
        this.namespace = namespace;
        requests.post(ACCOUNTS, Map.of("metadata", Map.of("name", account)));
        bindRole();
        Map<String, ?> lifetime = Map.of("expirationSeconds", TOKEN_LIFETIME.toSeconds());
        this.token =
                requests.post(ACCOUNTS + "/" + account + "/token", Map.of("spec", lifetime))
                        .text("status", "token");
        awaitRole();
    }

    /// Puts a fault in force, also for the watches that are open.
    ///
    /// @throws IllegalStateException if the server refuses it; the message names the field
    public synchronized Rule inject(Fault fault) {
        String name = account + "-" + (rules.size() + 1);
        requests.post(
                RULES,
                Map.of(
                        "apiVersion",
                        "simulation.leme.io/v1alpha1",
                        "kind",
                        "FaultRule",
                        "metadata",
                        Map.of("name", name),
                        "spec",
                        fault.spec(user())));
        Rule rule = new Rule(RULES + "/" + name);
        rules.add(rule);
        return rule;
    }

    /// The [lines][Rule#injected] of all rules, also of the closed ones.
    public synchronized List<String> injected() {
        return rules.stream().flatMap(rule -> rule.injected().stream()).toList();
    }

    /// The name of the user.
    public String user() {
        return "system:serviceaccount:" + HOME + ":" + account;
    }

    /// The default namespace of the kubeconfig.
    public String namespace() {
        return namespace;
    }

    /// The kubeconfig of the user, for `kubectl` and other programs.
    public Path kubeconfig() {
        return server.writeKubeconfig(account, kubeconfigYaml());
    }

    /// The content of [#kubeconfig], for client libraries.
    public String kubeconfigYaml() {
        return server.kubeconfigYaml(namespace).replace(server.token(), token);
    }

    /// Ends all faults and deletes the user.
    @Override
    public synchronized void close() {
        rules.forEach(Rule::close);
        requests.delete(BINDINGS + "/" + account);
        requests.delete(ACCOUNTS + "/" + account);
    }

    String token() {
        return token;
    }

    /// The injected faults, for the message of a failure.
    String report() {
        List<String> lines = injected();
        return String.join("\n", lines.isEmpty() ? List.of("none") : lines).indent(2);
    }

    private void bindRole() {
        Map<String, ?> role = Map.of("kind", "ClusterRole", "name", "cluster-admin");
        Map<String, ?> subject = Map.of("kind", "User", "name", user());
        requests.post(
                BINDINGS,
                Map.of(
                        "metadata", Map.of("name", account),
                        "roleRef", role,
                        "subjects", List.of(subject)));
    }

    /// The authorizer learns of a binding by a watch.
    private void awaitRole() {
        Map<String, ?> everything = Map.of("verb", "*", "group", "*", "resource", "*");
        Map<String, ?> review =
                Map.of("spec", Map.of("user", user(), "resourceAttributes", everything));
        KubernetesRequests.await(
                user() + " does not get the role cluster-admin",
                () ->
                        Optional.of(requests.post(REVIEWS, review))
                                .filter(answer -> answer.text("status", "allowed").equals("true")));
    }
}
