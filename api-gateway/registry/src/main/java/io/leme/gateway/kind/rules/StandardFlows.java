package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.User;
import java.util.List;
import java.util.Locale;

/// The flow schemas and priority levels that every Kubernetes cluster has.
public final class StandardFlows {
    /// While this annotation is `true`, changes to the spec of a standard object are undone.
    private static final String AUTOUPDATE = "apf.kubernetes.io/autoupdate-spec";

    private static final String EXEMPT = "exempt";
    private static final String CATCH_ALL = "catch-all";
    private static final String WORKLOAD_HIGH = "workload-high";
    private static final String BY_USER = "ByUser";
    private static final String BY_NAMESPACE = "ByNamespace";
    private static final String COORDINATION = "coordination.k8s.io";
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private StandardFlows() {}

    /// New objects at each call.
    public static List<ObjectNode> levels() {
        return List.of(
                level(EXEMPT, "Exempt", 0, 0),
                rejecting(CATCH_ALL, 5),
                queuing("system", 30, 33, 64, 6),
                queuing("node-high", 40, 25, 64, 6),
                queuing("leader-election", 10, 0, 16, 4),
                queuing(WORKLOAD_HIGH, 40, 50, 128, 6),
                queuing("workload-low", 100, 90, 128, 6),
                queuing("global-default", 20, 50, 128, 6));
    }

    /// New objects at each call.
    public static List<ObjectNode> schemas() {
        ObjectNode[] everybody = {group(User.UNAUTHENTICATED), group(User.AUTHENTICATED)};
        ObjectNode nodes = group("system:nodes");
        ObjectNode controllers = user("system:kube-controller-manager");
        ObjectNode scheduler = user("system:kube-scheduler");
        ObjectNode system = JSON.objectNode().put("kind", "ServiceAccount");
        system.putObject("serviceAccount").put("namespace", "kube-system").put("name", "*");

        ObjectNode probes = rule(everybody);
        addPaths(probes, "get", "/healthz /readyz /livez");
        ObjectNode elections = rule(controllers, scheduler, system);
        addResources(elections, "get create update", COORDINATION, "leases", false);
        ObjectNode heartbeats = rule(nodes);
        addResources(heartbeats, "*", "", "nodes nodes/status", true);
        addResources(heartbeats, "*", COORDINATION, "leases", false);
        return List.of(
                schema(EXEMPT, 1, EXEMPT, "", all(group(User.MASTERS))),
                schema("probes", 2, EXEMPT, "", probes),
                schema("system-leader-election", 100, "leader-election", BY_USER, elections),
                schema("system-node-high", 400, "node-high", BY_USER, heartbeats),
                schema("system-nodes", 500, "system", BY_USER, all(nodes)),
                schema(
                        "kube-controller-manager",
                        800,
                        WORKLOAD_HIGH,
                        BY_NAMESPACE,
                        all(controllers)),
                schema("kube-scheduler", 800, WORKLOAD_HIGH, BY_NAMESPACE, all(scheduler)),
                schema(
                        "kube-system-service-accounts",
                        900,
                        WORKLOAD_HIGH,
                        BY_NAMESPACE,
                        all(system)),
                schema(
                        "service-accounts",
                        9000,
                        "workload-low",
                        BY_USER,
                        all(group("system:serviceaccounts"))),
                schema("global-default", 9900, "global-default", BY_USER, all(everybody)),
                schema(CATCH_ALL, 10_000, CATCH_ALL, BY_USER, all(everybody)));
    }

    /// Whether a flow schema or a priority level lacks the fixed spec that its name requires.
    public static boolean deviatesFromMandatory(ObjectNode object) {
        String name = ObjectMeta.of(object).name();
        return isMandatory(object)
                && (object.path("kind").asText().equals("FlowSchema") ? schemas() : levels())
                        .stream()
                                .anyMatch(each ->
                                        ObjectMeta.of(each).name().equals(name)
                                                && !JsonEquality.same(
                                                        updated(object, each), object));
    }

    public static boolean isMandatory(ObjectNode object) {
        String name = ObjectMeta.of(object).name();
        return name.equals(EXEMPT) || name.equals(CATCH_ALL);
    }

    /// A copy of a stored object with the standard spec, unless an administrator has taken it over.
    /// The shares of the exempt level always stay as they are.
    public static ObjectNode updated(ObjectNode stored, ObjectNode standard) {
        ObjectNode updated = stored.deepCopy();
        if (isMandatory(stored)
                || "true".equals(ObjectMeta.of(stored).annotations().get(AUTOUPDATE))) {
            ObjectNode spec = standard.path("spec").deepCopy();
            if (spec.has(EXEMPT) && stored.path("spec").has(EXEMPT)) {
                spec.set(EXEMPT, updated.path("spec").path(EXEMPT));
            }
            updated.set("spec", spec);
        }
        return updated;
    }

    private static ObjectNode level(String name, String type, int shares, int lendablePercent) {
        ObjectNode level = object("PriorityLevelConfiguration", name);
        level.putObject("spec")
                .put("type", type)
                .putObject(type.toLowerCase(Locale.ROOT))
                .put("nominalConcurrencyShares", shares)
                .put("lendablePercent", lendablePercent);
        return level;
    }

    private static ObjectNode rejecting(String name, int shares) {
        ObjectNode level = level(name, "Limited", shares, 0);
        level.withObject("/spec/limited/limitResponse").put("type", "Reject");
        return level;
    }

    private static ObjectNode queuing(
            String name, int shares, int lendablePercent, int queues, int handSize) {
        ObjectNode level = level(name, "Limited", shares, lendablePercent);
        level.withObject("/spec/limited/limitResponse")
                .put("type", "Queue")
                .putObject("queuing")
                .put("queues", queues)
                .put("handSize", handSize)
                .put("queueLengthLimit", 50);
        return level;
    }

    private static ObjectNode schema(
            String name, int precedence, String level, String distinguisher, ObjectNode rule) {
        ObjectNode schema = object("FlowSchema", name);
        ObjectNode spec = schema.putObject("spec");
        spec.putObject("priorityLevelConfiguration").put("name", level);
        spec.put("matchingPrecedence", precedence);
        if (!distinguisher.isEmpty()) {
            spec.putObject("distinguisherMethod").put("type", distinguisher);
        }
        spec.putArray("rules").add(rule.deepCopy());
        return schema;
    }

    /// A rule for all requests of the subjects.
    private static ObjectNode all(ObjectNode... subjects) {
        ObjectNode rule = rule(subjects);
        addResources(rule, "*", "*", "*", true);
        addPaths(rule, "*", "*");
        return rule;
    }

    private static ObjectNode rule(ObjectNode... subjects) {
        return JSON.objectNode().set("subjects", JSON.arrayNode().addAll(List.of(subjects)));
    }

    private static void addResources(
            ObjectNode rule, String verbs, String group, String resources, boolean clusterScope) {
        ObjectNode added = rule.withArrayProperty("resourceRules").addObject();
        added.set("verbs", words(verbs));
        added.set("apiGroups", words(group));
        added.set("resources", words(resources));
        if (clusterScope) {
            added.put("clusterScope", true);
        }
        added.set("namespaces", words("*"));
    }

    private static void addPaths(ObjectNode rule, String verbs, String paths) {
        ObjectNode added = rule.withArrayProperty("nonResourceRules").addObject();
        added.set("verbs", words(verbs));
        added.set("nonResourceURLs", words(paths));
    }

    private static ArrayNode words(String text) {
        ArrayNode words = JSON.arrayNode();
        List.of(text.split(" ")).forEach(words::add);
        return words;
    }

    private static ObjectNode group(String name) {
        return JSON.objectNode()
                .put("kind", "Group")
                .set("group", JSON.objectNode().put("name", name));
    }

    private static ObjectNode user(String name) {
        return JSON.objectNode()
                .put("kind", "User")
                .set("user", JSON.objectNode().put("name", name));
    }

    private static ObjectNode object(String kind, String name) {
        ObjectNode object =
                JSON.objectNode()
                        .put("kind", kind)
                        .put("apiVersion", "flowcontrol.apiserver.k8s.io/v1");
        object.putObject("metadata")
                .put("name", name)
                .putObject("annotations")
                .put(AUTOUPDATE, "true");
        return object;
    }
}
