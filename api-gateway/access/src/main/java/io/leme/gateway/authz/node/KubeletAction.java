package io.leme.gateway.authz.node;

import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.authz.Undecided;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.selector.FieldRequirement;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;

/// Decides about one action of a kubelet. The reasons are those of kube-apiserver.
record KubeletAction(String node, Action.OnResource action, NodeGraph graph, Features features) {
    private static final Decision ALLOWED = new Decision.Allowed("");
    private static final String READ = "get,list,watch";

    /// The rules that hold for every kubelet, whichever object a request is about.
    private static final List<Rule> COMMON =
            List.of(
                    rule("create,update,patch", "", "nodes,events"),
                    rule("update,patch", "", "nodes/status,pods/status"),
                    rule("create,delete", "", "pods"),
                    rule("create", "", "pods/eviction"),
                    rule("get", "", "endpoints"),
                    rule(READ, "", "services"),
                    rule("create", "authentication.k8s.io", "tokenreviews"),
                    rule("create", "authorization.k8s.io", "subjectaccessreviews"),
                    rule("create", "authorization.k8s.io", "localsubjectaccessreviews"),
                    rule("create," + READ, "certificates.k8s.io", "certificatesigningrequests"),
                    rule("create,update,patch", "events.k8s.io", "events"),
                    rule(READ, "node.k8s.io", "runtimeclasses"),
                    rule("create", "resource.k8s.io", "resourceslices"),
                    rule(READ, "storage.k8s.io", "csidrivers"));

    Decision decide() {
        if (COMMON.stream().anyMatch(rule -> rule.allows(action))) {
            return ALLOWED;
        }
        return switch (action.group() + "/" + action.resource()) {
            case "/secrets", "/configmaps" -> readInNamespace();
            case "/persistentvolumeclaims" ->
                    action.subresource().equals("status") ? claimStatus() : get();
            case "/persistentvolumes",
                    "resource.k8s.io/resourceclaims",
                    "storage.k8s.io/volumeattachments" ->
                    get();
            case "/serviceaccounts" -> is("get") && isWhole() ? readInNamespace() : token();
            case "/nodes" -> isRead() && isWhole() ? readNode() : refused("");
            case "/pods" -> isRead() && isWhole() ? readPods() : refused("");
            case "coordination.k8s.io/leases" ->
                    namedAsNode(
                            "node lease",
                            action.namespace().equals("kube-node-lease"),
                            "can only access leases in the \"kube-node-lease\" system namespace");
            case "storage.k8s.io/csinodes" ->
                    namedAsNode("CSINode", isWhole(), "cannot authorize CSINode subresources");
            case "resource.k8s.io/resourceslices" -> slices();
            case "certificates.k8s.io/clustertrustbundles" ->
                    features.enabled(FeatureGate.CLUSTER_TRUST_BUNDLE) && isRead() && isWhole()
                            ? ALLOWED
                            : refused("");
            case "certificates.k8s.io/podcertificaterequests" ->
                    features.enabled(FeatureGate.POD_CERTIFICATE_REQUEST)
                            ? podCertificates()
                            : refused("");
            default -> refused("");
        };
    }

    private Decision readInNamespace() {
        if (!isRead()) {
            return refused("can only read resources of this type");
        }
        if (!isWhole()) {
            return refused("cannot read subresource");
        }
        return action.namespace().isEmpty()
                ? refused("can only read namespaced object of this type")
                : ifUsed();
    }

    private Decision get() {
        if (!is("get")) {
            return refused("can only get individual resources of this type");
        }
        return isWhole() ? ifUsed() : refused("cannot get subresource");
    }

    private Decision claimStatus() {
        return is("update", "patch") ? ifUsed() : refused("can only get/update/patch this type");
    }

    private Decision token() {
        if (!is("create") || action.name().isEmpty()) {
            return refused("can only create tokens for individual service accounts");
        }
        return action.subresource().equals("token")
                ? ifUsed()
                : refused("can only create token subresource of serviceaccount");
    }

    private Decision readNode() {
        if (action.name().equals(node)) {
            return ALLOWED;
        }
        String others = action.name().isEmpty() ? "all nodes" : "'" + action.name() + "'";
        return refused(
                "node '%s' cannot read %s, only its own Node object".formatted(node, others));
    }

    private Decision readPods() {
        if (is("get")) {
            return ifUsed();
        }
        if (selectsNode()) {
            return ALLOWED;
        }
        return action.name().isEmpty()
                ? refused("can only list/watch pods with spec.nodeName field selector")
                : ifUsed();
    }

    /// The name of a new object is in the body, which admission checks.
    ///
    /// @param inScope whether the action meets the kind's own condition
    /// @param outOfScope the reason if it does not
    private Decision namedAsNode(String kind, boolean inScope, String outOfScope) {
        if (!is("get", "create", "update", "patch", "delete")) {
            return refused("can only get, create, update, patch, or delete a " + kind);
        }
        if (!inScope) {
            return refused(outOfScope);
        }
        return is("create") || action.name().equals(node)
                ? ALLOWED
                : refused("can only access " + kind + " with the same name as the requesting node");
    }

    private Decision slices() {
        if (!isWhole()) {
            return refused("cannot authorize ResourceSlice subresources");
        }
        if (is("get", "update", "patch", "delete")) {
            return ifUsed();
        }
        if (!is("list", "watch", "deletecollection")) {
            return refused(
                    "only the following verbs are allowed for a ResourceSlice: get, watch, list,"
                            + " create, update, patch, delete, deletecollection");
        }
        return selectsNode()
                ? ALLOWED
                : refused(
                        "can only list/watch/deletecollection resourceslices with nodeName"
                                + " field selector");
    }

    /// Admission checks that a new request is for a pod of the node.
    private Decision podCertificates() {
        if (!isWhole()) {
            return refused("nodes may not access the status subresource of PodCertificateRequests");
        }
        return switch (action.verb()) {
            case "create" -> ALLOWED;
            case "get" -> ifUsed();
            case "list", "watch" ->
                    selectsNode()
                            ? ALLOWED
                            : refused(
                                    "can only list/watch podcertificaterequests with"
                                            + " nodeName field selector");
            default -> refused("nodes may not " + action.verb() + " podcertificaterequests");
        };
    }

    private Decision ifUsed() {
        if (action.name().isEmpty()) {
            return refused("No Object name found");
        }
        var object = new NodeGraph.Vertex(action.resource(), action.namespace(), action.name());
        String none = "no relationship found between node '" + node + "' and this object";
        try {
            return RequestMemory.temporarily(() -> graph.uses(node, object))
                    ? ALLOWED
                    : refused(none);
        } catch (ApiException unknown) {
            throw Undecided.because(unknown.status().message());
        }
    }

    private boolean selectsNode() {
        return action.selectors()
                .fields()
                .requirements()
                .contains(new FieldRequirement("spec.nodeName", true, node));
    }

    private boolean isRead() {
        return is("get", "list", "watch");
    }

    private boolean isWhole() {
        return action.subresource().isEmpty();
    }

    private boolean is(String... verbs) {
        return List.of(verbs).contains(action.verb());
    }

    private static Decision refused(String reason) {
        return new Decision.NoOpinion(reason);
    }

    private static Rule rule(String verbs, String group, String resources) {
        return new Rule.OnResources(
                List.of(verbs.split(",")),
                List.of(group),
                List.of(resources.split(",")),
                List.of());
    }
}
