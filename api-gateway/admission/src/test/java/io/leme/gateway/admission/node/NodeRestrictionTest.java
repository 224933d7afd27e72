package io.leme.gateway.admission.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.leme.gateway.admission.AdmissionFixture;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.AdmissionRequest.Operation;
import io.leme.gateway.admission.OnlyPods;
import io.leme.gateway.registry.RequestContext;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Requests of the kubelet of `n1`. A line has a resource, an object before and after (`-` for
/// none), and a part of the refusal, if there is one. Each object is named `n1`.
class NodeRestrictionTest extends AdmissionFixture {
    private static final User KUBELET = user("system:node:n1", "system:nodes");

    private final NodeRestriction plugin = new NodeRestriction(lookup, new OnlyPods());

    @Test
    void reservedLabelsOfItsNodeStayAsTheyAre() {
        check(
                """
                nodes | LABELS{'k8s.io/a':''} | {} | modify labels: k8s.io/a
                nodes | {} | LABELS{'k8s.io/a':''} | modify labels: k8s.io/a
                nodes | LABELS{'k8s.io/a':'1'} | LABELS{'k8s.io/a':''} | modify labels: k8s.io/a
                nodes | LABELS{'k8s.io/a':'1','b':'1'} | LABELS{'k8s.io/a':'1','c':'1'} |
                nodes | LABELS{'kubernetes.io/os':'a'} | LABELS{'x.node.kubernetes.io/b':''} |
                nodes | - | LABELS{'x.kubelet.kubernetes.io/a':'','myk8s.io/a':'','k8s.io':''} |
                nodes | - | LABELS{'mynode.kubernetes.io/a':''} | labels: mynode.kubernetes.io/a
                """);
    }

    @Test
    void taintsOwnersAndTheConfigSourceOfItsNodeAreNotItsBusiness() {
        check(
                """
                nodes | SPEC{'taints':[{'key':'a'}]} | SPEC{'taints':[{'key':'a'}]} |
                nodes | SPEC{'taints':[{'key':'a'}]} | SPEC{'taints':[{'key':'b'}]} | taints
                nodes | {} | SPEC{'taints':[{'key':'a'}]} | modify taints
                nodes | {} | SPEC{'taints':[]} |
                nodes | {'metadata':{'ownerReferences':[{'uid':'1'}]}} | {} | ownerReferences
                nodes | SPEC{'configSource':{}} | SPEC{'configSource':{}} |
                nodes | SPEC{'configSource':{}} | {} |
                nodes | SPEC{'configSource':{}} | SPEC{'configSource':{'configMap':{}}} | non-nil
                nodes | {} | - |
                """);
    }

    @Test
    void aStatusChangesNeitherTheClaimsOfAPodNorMoreThanTheSizeOfAVolume() {
        check(
                """
                pods/status | SPEC{'nodeName':'n1'} \
                | STATUS{'extendedResourceClaimStatus':{'resourceClaimName':'a'}} | extended
                pods/status | {'spec':{'nodeName':'n1'},'metadata':{'labels':{'a':''}}} \
                | {} | cannot update labels
                pods/status | {} | SPEC{'nodeName':'n1'} | spec.nodeName set to itself
                pods | {} | - | can only delete pods with
                persistentvolumeclaims/status | {} | STATUS{'conditions':[{'type':'Resizing'}], \
                'allocatedResources':{'storage':'2'},'allocatedResourceStatuses':{'storage':'a'}} |
                persistentvolumeclaims/status | {'metadata':{'resourceVersion':'5'}} | {} |
                persistentvolumeclaims/status | {} | STATUS{'phase':'Lost'} | fields other than
                persistentvolumeclaims/status | {} | LABELS{'a':'b'} | fields other than
                """);
    }

    @Test
    void onlyRequestsForTheCertificatesOfKubeletsAreRead() {
        check(
                """
                certificatesigningrequests | - \
                | SPEC{'signerName':'kubernetes.io/kubelet-serving','request':'YQ=='} | parse csr
                certificatesigningrequests | - | SPEC{'signerName':'a.io/b','request':'YQ=='} |
                resourceslices | SPEC{'nodeName':'n2'} | SPEC{'nodeName':'n2'} |
                resourceslices | {} | - | can only delete ResourceSlice
                configmaps | - | {} |
                """);
    }

    @Test
    void aMirrorPodNeedsThePresentNodeAsItsOwner() {
        String pod =
                """
                pods | - | {'spec':{'nodeName':'n1'},'metadata':{ \
                'annotations':{'kubernetes.io/config.mirror':''},'ownerReferences':[ \
                {'apiVersion':'v1','kind':'Node','name':'n1','uid':'%s','controller':true}]}} | %s
                """;
        check(pod.formatted("old", "nodes \"n1\" not found"));

        String uid = create("nodes", "{'metadata':{'name':'n1'}}").meta().uid();

        check(pod.formatted("old", "UID mismatch") + pod.formatted(uid, ""));
    }

    @Test
    void aKubeletEvictsOnlyThePodsOfItsNode() {
        use(plugin);
        for (String node : List.of("n1", "n2", "")) {
            create(
                    "pods",
                    """
                    {'metadata':{'name':'p%s'},'spec':{'nodeName':'%<s',
                     'terminationGracePeriodSeconds':0,'containers':[{'name':'a','image':'i'}]}}
                    """
                            .formatted(node));
        }
        String why =
                "\" is forbidden: node n1 can only evict pods with spec.nodeName set to itself";

        assertRefused(403, "pods \"pn2" + why, () -> evict("pn2"));
        assertRefused(403, "pods \"p" + why, () -> evict("p"));
        assertRefused(404, "pods \"gone\" not found", () -> evict("gone"));
        evict("pn1");

        assertThat(names(find("pods").list("default", ListOptions.ALL)))
                .containsExactly("p", "pn2");
    }

    @Test
    void aKubeletIsKnownByItsNameAndItsGroup() {
        admit(user("system:node:n1", "devs"), "pods", "-", "{}");
        admit(user("n1", "system:nodes"), "pods", "-", "{}");

        assertThatThrownBy(() -> admit(user("system:node:", "system:nodes"), "secrets", "-", "{}"))
                .hasMessageContaining("could not determine node from user");
    }

    private void evict(String pod) {
        find("pods")
                .act(
                        new RequestContext(KUBELET, _ -> {}),
                        name("default", pod),
                        "eviction",
                        tree("{'metadata':{'name':'%s'}}".formatted(pod)),
                        WriteOptions.DEFAULT);
    }

    private void check(String table) {
        for (String line : table.lines().toList()) {
            String[] cells = line.split(" *\\| *", -1);
            if (cells[3].isEmpty()) {
                admit(KUBELET, cells[0], cells[1], cells[2]);
            } else {
                assertThatThrownBy(() -> admit(KUBELET, cells[0], cells[1], cells[2]), "%s", line)
                        .hasMessageContaining(cells[3]);
            }
        }
    }

    private void admit(User user, String target, String before, String after) {
        String[] path = (target + "/").split("/", -1);
        Operation write = before.equals("-") ? Operation.CREATE : Operation.UPDATE;
        plugin.mutate(
                new AdmissionRequest(
                        after.equals("-") ? Operation.DELETE : write,
                        find(path[0]).definition().resource(),
                        new GroupVersionKind("", "v1", "Any"),
                        "",
                        "n1",
                        path[1],
                        after.equals("-") ? null : tree(expanded(after)),
                        before.equals("-") ? null : tree(expanded(before)),
                        user,
                        false,
                        _ -> {},
                        JsonNodeFactory.instance::objectNode));
    }

    private static String expanded(String object) {
        return object.replaceFirst("^LABELS(.*)", "{'metadata':{'labels':$1}}")
                .replaceFirst("^SPEC(.*)", "{'spec':$1}")
                .replaceFirst("^STATUS(.*)", "{'status':$1}");
    }

    private static User user(String name, String group) {
        return new User(name, "", List.of(group));
    }
}
