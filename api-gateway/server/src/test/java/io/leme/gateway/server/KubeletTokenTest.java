package io.leme.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.node.NodeRestriction;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.config.ServiceSettings;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.network.ServiceNetwork;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.SubresourceAction;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// With the plugin NodeRestriction, kubelets get tokens for their own pods and audiences only. The
/// messages are those of kube-apiserver 1.37.2.
class KubeletTokenTest extends EngineFixture {
    private static final String FORBIDDEN = "serviceaccounts \"default\" is forbidden: ";
    private static final String CLAIM =
            "'accessModes':['ReadWriteOnce'],'resources':{'requests':{'storage':'1'}}";
    private static final RequestContext KUBELET =
            new RequestContext(new User("system:node:n1", "", List.of("system:nodes")), _ -> {});

    private final List<AdmissionPlugin> restriction =
            List.of(
                    new NodeRestriction(
                            new CatalogLookup(() -> catalog),
                            new AuthorizerCheck(new GrantedAudience())));
    private String ownUid = "";
    private String otherUid = "";

    @BeforeEach
    void createPods() {
        ownUid =
                createPod(
                        "own",
                        "n1",
                        "{'name':'v',"
                                + "'projected':{'sources':"
                                + "[{'serviceAccountToken':{'path':'t'}}]}}");
        otherUid = createPod("other", "n2", "");
    }

    private String createPod(String name, String node, String volumes) {
        return create(
                        resource("", "pods"),
                        ("{'metadata':{'name':'%s'},'spec':{'nodeName':'%s','volumes':[%s],"
                                        + "'serviceAccountName':'default',"
                                        + "'containers':[{'name':'a','image':'i'}]}}")
                                .formatted(name, node, volumes))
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
        assertRefused(403, FORBIDDEN + why, () -> request(restriction, spec));
    }

    @Test
    void aTokenForAnOwnPodIsIssued() {
        String spec =
                "{'boundObjectRef':{'apiVersion':'v1','kind':'Pod','name':'own','uid':'OWN'}}";

        assertThat(request(restriction, spec).has("issued")).isTrue();
    }

    @Test
    void aTokenIsIssuedForTheAudiencesOfVolumesAndOfRoles() {
        createDriver("inline.io", "of-inline");
        createDriver("claimed.io", "of-claim");
        createDriver("ebs.csi.aws.com", "of-migrated");
        createClaim("data", "'csi':{'driver':'claimed.io','volumeHandle':'h'}");
        createClaim("p-tmp", "'awsElasticBlockStore':{'volumeID':'vol-1'}");
        String uid =
                createPod(
                        "p",
                        "n1",
                        """
                        {'name':'a','projected':{'sources':[
                          {'serviceAccountToken':{'path':'t','audience':'https://vault/a'}}]}},
                        {'name':'b','csi':{'driver':'inline.io'}},
                        {'name':'c','persistentVolumeClaim':{'claimName':'data'}},
                        {'name':'tmp','ephemeral':{'volumeClaimTemplate':{'spec':{%s}}}}
                        """
                                .formatted(CLAIM));

        for (String audience :
                List.of("https://vault/a", "of-inline", "of-claim", "of-migrated", "granted")) {
            assertThat(requestFor(uid, "'" + audience + "'").has("issued")).as(audience).isTrue();
        }
        String refused =
                FORBIDDEN + "system:node:n1 is not authorized to request tokens for audience ";
        assertRefused(403, refused + "\"cloud\"", () -> requestFor(uid, "'cloud'"));
        assertRefused(403, refused + "\"\"", () -> requestFor(uid, ""));
        assertRefused(
                403,
                FORBIDDEN + "node may only request 0 or 1 audiences",
                () -> requestFor(uid, "'of-claim','granted'"));
    }

    @Test
    void aVolumeThatCannotBeFollowedMattersOnlyIfNoOtherHasTheAudience() {
        createDriver("pd.csi.storage.gke.io", "of-disk");
        create(
                resource("", "persistentvolumeclaims"),
                "{'metadata':{'name':'unbound'},'spec':{" + CLAIM + "}}");
        String uid =
                createPod(
                        "p",
                        "n1",
                        """
                        {'name':'a','persistentVolumeClaim':{'claimName':'gone'}},
                        {'name':'b','persistentVolumeClaim':{'claimName':'unbound'}},
                        {'name':'c','csi':{'driver':'gone.io'}},
                        {'name':'d','gcePersistentDisk':{'pdName':'disk'}}
                        """);

        assertThat(requestFor(uid, "'of-disk'").has("issued")).isTrue();
        assertRefused(
                403,
                FORBIDDEN
                        + """
                        error validating audience "granted": [persistentvolumeclaim "gone" not \
                        found, persistentvolume "" not found, csidriver.storage.k8s.io "gone.io" \
                        not found]\
                        """,
                () -> requestFor(uid, "'granted'"));
    }

    @Test
    void aVolumeThatCannotBeReadIsNoRefusalForGood() {
        String uid = createPod("p", "n1", "{'name':'a','persistentVolumeClaim':{'claimName':'c'}}");
        keys.put("/registry/persistentvolumeclaims/default/c", new byte[] {1}, 0);

        assertThatThrownBy(() -> requestFor(uid, "'of-disk'"))
                .isInstanceOfSatisfying(
                        ApiException.class,
                        failure -> assertThat(failure.status().code()).isEqualTo(429));
    }

    private void createDriver(String name, String audience) {
        createIn(
                resource("storage.k8s.io", "csidrivers"),
                "",
                "{'metadata':{'name':'%s'},'spec':{'tokenRequests':[{'audience':'%s'}]}}"
                        .formatted(name, audience));
    }

    private void createClaim(String name, String source) {
        createIn(
                resource("", "persistentvolumes"),
                "",
                """
                {'metadata':{'name':'%s'},
                 'spec':{'capacity':{'storage':'1'},'accessModes':['ReadWriteOnce'],%s}}
                """
                        .formatted(name, source));
        create(
                resource("", "persistentvolumeclaims"),
                "{'metadata':{'name':'%s'},'spec':{'volumeName':'%s',%s}}"
                        .formatted(name, name, CLAIM));
    }

    private ObjectNode requestFor(String podUid, String audiences) {
        return request(
                restriction,
                """
                {'audiences':[%s],
                 'boundObjectRef':{'apiVersion':'v1','kind':'Pod','name':'p','uid':'%s'}}
                """
                        .formatted(audiences, podUid));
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
                                new ServiceNetwork(ServiceSettings.STANDARD.network()),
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

    /// Allows the audience `granted` for the account `default`.
    private static final class GrantedAudience implements Authorizer {
        private static final Rule RULE =
                new Rule.OnResources(
                        List.of("request-serviceaccounts-token-audience"),
                        List.of(""),
                        List.of("granted"),
                        List.of("default"));

        @Override
        public Decision decide(User user, Action action) {
            return RULE.allows(action) ? new Decision.Allowed("") : new Decision.NoOpinion("");
        }

        @Override
        public List<Rule> rules(User user, String namespace) {
            return List.of(RULE);
        }
    }
}
