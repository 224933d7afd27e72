package io.leme.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.Requester;
import io.leme.gateway.admission.node.NodeRestriction;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.meta.GroupVersionResource;
import io.leme.gateway.meta.option.WriteOptions;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.SubresourceAction;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.registry.kind.BuiltInKinds;
import io.leme.gateway.registry.kind.EngineFixture;
import io.leme.gateway.registry.kind.network.ServiceNetwork;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// With the plugin NodeRestriction, kubelets get tokens for their own pods only. The messages are
/// those of kube-apiserver 1.36.8.
class KubeletTokenTest extends EngineFixture {
    private static final RequestContext KUBELET =
            new RequestContext(
                    new Requester("system:node:n1", "", List.of("system:nodes")), _ -> {});

    private final List<AdmissionPlugin> restriction =
            List.of(new NodeRestriction(new CatalogLookup(() -> catalog)));
    private String ownUid = "";
    private String otherUid = "";

    @BeforeEach
    void createPods() {
        ownUid = createPod("own", "n1");
        otherUid = createPod("other", "n2");
    }

    private String createPod(String name, String node) {
        return create(
                        resource("", "pods"),
                        ("{'metadata':{'name':'%s'},'spec':{'nodeName':'%s',"
                                        + "'containers':[{'name':'a','image':'i'}]}}")
                                .formatted(name, node))
                .meta()
                .uid();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{}|node requested token not bound to a pod",
                "{'boundObjectRef':{'apiVersion':'v1','kind':'Secret','name':'own','uid':'OWN'}}"
                        + "|node requested token not bound to a pod",
                "{'boundObjectRef':{'apiVersion':'v1','kind':'Pod','name':'own'}}"
                        + "|node requested token with a pod binding without a uid",
                "{'boundObjectRef':{'apiVersion':'v1','kind':'Pod','name':'own','uid':'x'}}"
                        + "|the UID in the bound object reference (x) does not match the UID in"
                        + " record. The object might have been deleted and then recreated",
                "{'boundObjectRef':{'apiVersion':'v1','kind':'Pod','name':'other','uid':'OTHER'}}"
                        + "|node requested token bound to a pod scheduled on a different node"
            })
    void aTokenForAnythingElseIsRefused(String spec, String why) {
        assertRefused(
                403,
                "serviceaccounts \"default\" is forbidden: " + why,
                () -> request(restriction, spec));
    }

    @Test
    void aTokenForAnOwnPodIsIssued() {
        String spec =
                "{'boundObjectRef':{'apiVersion':'v1','kind':'Pod','name':'own','uid':'OWN'}}";

        assertThat(request(restriction, spec).has("issued")).isTrue();
    }

    @Test
    void withoutThePluginEveryTokenIsIssued() {
        assertThat(request(List.of(), "{}").has("issued")).isTrue();
    }

    private ObjectNode request(List<AdmissionPlugin> plugins, String spec) {
        SubresourceAction issue = (_, _, _, _) -> tree("{'issued':true}");
        String body = spec.replace("OWN", ownUid).replace("OTHER", otherUid);
        var dependencies =
                new ResourceDependencies(
                        served.dependencies().schemas(),
                        new AdmissionChain(plugins),
                        InstantSource.fixed(NOW),
                        new Random(7));
        Resource accounts =
                BuiltInKinds.serve(
                                dependencies,
                                stores,
                                new ServiceNetwork(ApiSettings.STANDARD.serviceNetwork()),
                                Map.of("token", issue))
                        .catalog()
                        .find(new GroupVersionResource("", "v1", "serviceaccounts"))
                        .orElseThrow();
        return accounts.act(
                KUBELET,
                name("default", "default"),
                "token",
                tree("{'spec':" + body + "}"),
                WriteOptions.DEFAULT);
    }
}
