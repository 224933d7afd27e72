package io.leme.gateway.authz.node;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.PrivilegedGroupAuthorizer;
import io.leme.gateway.authz.Selectors;
import io.leme.gateway.authz.rbac.RbacAuthorizer;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.kind.certificate.SamplePodCertificate;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.RequestPool;
import io.leme.machinery.memory.Reservation;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the kubelet of the node `n1` may do. An action is written as `VERB
/// RESOURCE[.GROUP][/SUBRESOURCE] NAMESPACE/NAME [FIELD-SELECTOR]`.
class NodeAuthorizerTest extends EngineFixture {
    private static final User KUBELET = new User("system:node:n1", "", List.of(User.NODES));
    private static final String POD =
            """
            {'metadata':{'name':'p'},'spec':{'nodeName':'n1','serviceAccountName':'sa',
             'imagePullSecrets':[{'name':'pull'}],
             'resourceClaims':[{'name':'a','resourceClaimName':'gpu'}],
             'initContainers':[{'name':'i','image':'i',
               'envFrom':[{'configMapRef':{'name':'all'}}]}],
             'containers':[{'name':'c','image':'i',
               'env':[{'name':'A','valueFrom':{'secretKeyRef':{'name':'env','key':'k'}}}]}],
             'volumes':[{'name':'a','secret':{'secretName':'mounted'}},
               {'name':'b','projected':{'sources':[{'configMap':{'name':'projected'}}]}},
               {'name':'c','persistentVolumeClaim':{'claimName':'data'}},
               {'name':'tmp','ephemeral':{'volumeClaimTemplate':{'spec':{
                 'accessModes':['ReadWriteOnce'],'resources':{'requests':{'storage':'1'}}}}}}]}}
            """;
    private static final String VOLUME =
            """
            {'metadata':{'name':'pv'},'spec':{'capacity':{'storage':'1'},
             'accessModes':['ReadWriteOnce'],'claimRef':{'namespace':'default','name':'data'},
             'csi':{'driver':'d','volumeHandle':'h',
               'nodeStageSecretRef':{'namespace':'csi','name':'stage'},
               'controllerPublishSecretRef':{'namespace':'csi','name':'controller'}}}}
            """;
    private static final String ALLOWED =
            """
            get pods default/p
            watch pods default/p
            list pods / status.phase!=Failed,spec.nodeName=n1
            get secrets default/pull
            watch secrets default/env
            list secrets default/mounted
            get secrets csi/stage
            get configmaps default/all
            get configmaps default/projected
            get persistentvolumeclaims default/p-tmp
            patch persistentvolumeclaims/status default/data
            get persistentvolumes /pv
            get resourceclaims.resource.k8s.io default/gpu
            get serviceaccounts default/sa
            create serviceaccounts/token default/sa
            get volumeattachments.storage.k8s.io /n1
            delete resourceslices.resource.k8s.io /n1
            deletecollection resourceslices.resource.k8s.io / spec.nodeName=n1
            update leases.coordination.k8s.io kube-node-lease/n1
            create csinodes.storage.k8s.io /
            watch nodes /n1
            patch nodes/status /n1
            list services /
            create pods/eviction default/n2
            patch pods/status default/n2
            create leases.coordination.k8s.io kube-node-lease/
            delete csinodes.storage.k8s.io /n1
            create resourceslices.resource.k8s.io /
            watch resourceslices.resource.k8s.io / spec.nodeName==n1
            watch clustertrustbundles.certificates.k8s.io /
            create podcertificaterequests.certificates.k8s.io default/
            get podcertificaterequests.certificates.k8s.io default/n1
            watch podcertificaterequests.certificates.k8s.io / spec.nodeName=n1
            """;
    private static final String REFUSED =
            """
            get pods default/n2: no relationship found between node 'n1' and this object
            get pods default/n2 spec.nodeName=n1: no relationship
            list pods / spec.nodeName!=n1: can only list/watch pods with spec.nodeName
            list pods / spec.nodeName=n1,broken: can only list/watch pods
            get pods/log default/p:
            get secrets default/of-n2: no relationship
            get secrets other/pull: no relationship
            get secrets csi/controller: no relationship
            get configmaps default/pull: no relationship
            get secrets.example.com default/pull:
            list secrets default/: No Object name found
            list secrets /pull: can only read namespaced object
            update secrets default/pull: can only read resources
            watch persistentvolumes /pv: can only get individual
            create serviceaccounts/token default/other: no relationship
            delete serviceaccounts default/sa: can only create tokens
            get volumeattachments.storage.k8s.io /n2: no relationship
            update resourceslices.resource.k8s.io /n2: no relationship
            list resourceslices.resource.k8s.io /: can only list/watch/deletecollection
            get leases.coordination.k8s.io kube-system/n1: can only access leases in
            get csinodes.storage.k8s.io /n2: can only access CSINode with the same name
            list nodes /: node 'n1' cannot read all nodes
            delete nodes /n1:
            get nodes /n2: node 'n1' cannot read 'n2'
            get nodes/proxy /n1:
            get pods/status default/p:
            create pods/exec default/p:
            update pods default/p:
            watch pods default/n2: no relationship
            get secrets/status default/pull: cannot read subresource
            get persistentvolumes/status /pv: cannot get subresource
            patch persistentvolumeclaims default/data: can only get individual
            patch persistentvolumeclaims/status default/other: no relationship
            list serviceaccounts default/sa: can only create tokens
            create serviceaccounts default/sa: can only create token subresource
            update serviceaccounts/token default/sa: can only create tokens
            patch leases.coordination.k8s.io kube-node-lease/n2: can only access node lease with
            watch leases.coordination.k8s.io kube-node-lease/n1: can only get, create, update
            list csinodes.storage.k8s.io /: can only get, create, update
            get csinodes.storage.k8s.io/status /n1: cannot authorize CSINode subresources
            get resourceslices.resource.k8s.io/status /n1: cannot authorize ResourceSlice
            create clustertrustbundles.certificates.k8s.io /:
            get podcertificaterequests.certificates.k8s.io default/n2: no relationship
            list podcertificaterequests.certificates.k8s.io / spec.nodeName=n2: can only list/watch
            patch podcertificaterequests.certificates.k8s.io/status default/n1: nodes may not access
            delete podcertificaterequests.certificates.k8s.io default/n1: nodes may not delete
            """;

    private final NodeAuthorizer authorizer = new NodeAuthorizer(Features.STANDARD);
    private final Resource pods = resource("", "pods");

    @Test
    void aKubeletGetsWhatItsNodeNeedsAndNoMore() {
        create(pods, POD);
        for (String node : List.of("n1", "n2")) {
            create(
                    resource("certificates.k8s.io", "podcertificaterequests"),
                    SamplePodCertificate.withKey("Ed25519").request(node, node));
        }
        create(pods, pod("n2", "n2", "of-n2"));
        createIn(resource("", "persistentvolumes"), "", VOLUME);
        for (String node : List.of("n1", "n2")) {
            String start = "{'metadata':{'name':'%s'},'spec':{'nodeName':'%<s',".formatted(node);
            createIn(
                    resource("storage.k8s.io", "volumeattachments"),
                    "",
                    start + "'attacher':'d','source':{'persistentVolumeName':'pv'}}}");
            createIn(
                    resource("resource.k8s.io", "resourceslices"),
                    "",
                    start + "'driver':'d.io','pool':{'name':'p','resourceSliceCount':1}}}");
        }
        authorizer.follow(catalog);

        assertThat(ALLOWED.lines()).allMatch(this::may);
        for (String line : REFUSED.lines().toList()) {
            String[] parts = line.split(": ?", -1);
            Decision decision = authorizer.decide(KUBELET, action(parts[0]));
            assertThat(decision).as(line).isInstanceOf(Decision.NoOpinion.class);
            assertThat(decision.reason()).as(line).startsWith(parts[1]);
        }
        assertThat(
                        List.of(
                                new User("system:node:n1", "", List.of()),
                                new User("system:node:", "", KUBELET.groups()),
                                new User("n1", "", KUBELET.groups())))
                .map(user -> authorizer.decide(user, action("list services /")))
                .hasOnlyElementsOfType(Decision.NoOpinion.class);
    }

    @Test
    void accessEndsWithTheLastPodThatNeedsIt() {
        authorizer.follow(catalog);
        create(pods, pod("a", "n1", "shared"));
        create(pods, pod("b", "n1", "shared"));
        eventually(() -> may("get pods default/b"));

        delete("a");
        eventually(() -> !may("get pods default/a"));
        assertThat(may("get secrets default/shared")).isTrue();

        delete("b");
        eventually(() -> !may("get secrets default/shared"));
    }

    @Test
    void aPodThatIsMadeAgainOnAnotherNodeGrantsNothing() {
        authorizer.follow(catalog);
        create(pods, pod("a", "n1", "shared"));
        eventually(() -> may("get secrets default/shared"));

        delete("a");
        create(pods, pod("a", "n2", "shared"));
        create(pods, pod("b", "n1", "other"));
        eventually(() -> may("get pods default/b"));

        assertThat(may("get secrets default/shared")).isFalse();
    }

    @Test
    void aLackOfMemoryIsNoRefusalAndADecisionKeepsNone() {
        authorizer.follow(catalog);
        create(pods, pod("a", "n1", "shared"));
        Supplier<Boolean> ask = () -> may("get secrets default/shared");

        try (Reservation request =
                new MemoryBudget(64, System::nanoTime).requests().open(() -> {})) {
            assertUndecided(() -> RequestMemory.with(request, ask));
        }

        RequestPool pool = new MemoryBudget(1 << 30, System::nanoTime).requests();
        try (Reservation request = pool.open(() -> {})) {
            assertThat(RequestMemory.with(request, ask)).isTrue();
            assertThat(pool.usedBytes()).isZero();
        }
    }

    @Test
    void anUnreadablePodGrantsNothingAndRefusesNothingForGood() {
        authorizer.follow(catalog);
        create(pods, pod("b", "n1", "shared"));
        keys.put("/registry/pods/default/a", new byte[] {1}, 0);

        assertThat(may("get secrets default/shared")).isTrue();
        assertUndecided(() -> may("get secrets default/other"));
        assertThat(may("get configmaps other/shared")).isFalse();
    }

    @Test
    void whileTheStoreIsAwayOnlyALaterAuthorizerThatAllowsDecides() {
        authorizer.follow(catalog);
        keys.setUnreachable(true);
        Action read = action("get secrets default/shared");
        Authorizer allowing = new PrivilegedGroupAuthorizer(User.NODES, "");
        Authorizer silent = PrivilegedGroupAuthorizer.ADMINISTRATORS;

        assertThat(Authorizer.anyOf(List.of(authorizer, allowing)).decide(KUBELET, read))
                .isInstanceOf(Decision.Allowed.class);
        assertUndecided(() -> Authorizer.anyOf(List.of(authorizer, silent)).decide(KUBELET, read));
    }

    @Test
    void rolesThatAreNotReadYetRefuseNothingForGood() {
        try (var roles = new RbacAuthorizer()) {
            assertUndecided(() -> roles.decide(KUBELET, action("get secrets default/shared")));
        }
    }

    private static void assertUndecided(Supplier<?> decision) {
        assertThatThrownBy(decision::get)
                .isInstanceOfSatisfying(
                        ApiException.class,
                        failure -> assertThat(failure.status().code()).isEqualTo(429));
    }

    @Test
    void aMirrorPodGivesAccessToItselfAlone() {
        ObjectNode pod = tree(POD);
        pod.withObject("/metadata/annotations").put("kubernetes.io/config.mirror", "");

        assertThat(NodeEdges.ofPod("default", pod).orElseThrow().named()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    'azureFile':{'secretName':'s'}                       | home | home
                    'azureFile':{'secretName':'s','secretNamespace':'x'} | home | x
                    'cephfs':{'secretRef':{'name':'s'}}                  | home | home
                    'cinder':{'secretRef':{'name':'s','namespace':'x'}}  | home | x
                    'cinder':{'secretRef':{'name':'s'}}                  | home | ""
                    'csi':{'nodePublishSecretRef':{'name':'s'}}          | home | ""
                    'csi':{'nodeExpandSecretRef':{'name':'s','namespace':'x'}} |  | x
                    'csi':{'controllerExpandSecretRef':{'name':'s','namespace':'x'}} | |
                    'flexVolume':{'secretRef':{'name':'s'}}              | home | home
                    'iscsi':{'secretRef':{'name':'s'}}                   | home | home
                    'rbd':{'secretRef':{'name':'s','namespace':'x'}}     | home | x
                    'scaleIO':{'secretRef':{'name':'s'}}                 | home | home
                    'storageos':{'secretRef':{'name':'s'}}               | home | ""
                    """)
    void theSecretOfAVolumeIsFoundInItsNamespace(
            String source, @Nullable String ofPod, @Nullable String ofVolume) {

        ObjectNode pod = tree("{'spec':{'nodeName':'n1','volumes':[{%s}]}}".formatted(source));
        ObjectNode volume =
                tree("{'spec':{'claimRef':{'namespace':'home','name':'c'},%s}}".formatted(source));

        assertThat(secretNamespace(NodeEdges.ofPod("home", pod))).isEqualTo(ofPod);
        assertThat(secretNamespace(NodeEdges.ofPersistentVolume(volume))).isEqualTo(ofVolume);
    }

    private static @Nullable String secretNamespace(Optional<NodeGraph.Use> use) {
        return use.orElseThrow().named().stream()
                .filter(used -> used.resource().equals("secrets") && used.name().equals("s"))
                .map(NodeGraph.Vertex::namespace)
                .findAny()
                .orElse(null);
    }

    @Test
    void whatARunningPodGetsLaterIsUsedToo() {
        ObjectNode pod =
                tree(
                        """
                        {'spec':{'nodeName':'n1',
                          'ephemeralContainers':[{'envFrom':[{'secretRef':{'name':'debug'}}]}],
                          'resourceClaims':[{'name':'a','resourceClaimTemplateName':'t'},
                            {'name':'b','resourceClaimTemplateName':'t'}]},
                         'status':{'extendedResourceClaimStatus':{'resourceClaimName':'extended'},
                          'resourceClaimStatuses':[{'name':'a','resourceClaimName':'made'},
                            {'name':'b'},{'name':'c','resourceClaimName':'foreign'}]}}
                        """);

        assertThat(NodeEdges.ofPod("default", pod).orElseThrow().named())
                .map(NodeGraph.Vertex::name)
                .containsExactlyInAnyOrder("debug", "made", "extended");
    }

    private void delete(String pod) {
        GatewayWrites.delete(pods, name("default", pod));
    }

    private static String pod(String name, String node, String secret) {
        return """
        {'metadata':{'name':'%s'},'spec':{'nodeName':'%s','terminationGracePeriodSeconds':0,
         'imagePullSecrets':[{'name':'%s'}],'containers':[{'name':'c','image':'i'}]}}
        """
                .formatted(name, node, secret);
    }

    private boolean may(String action) {
        return authorizer.decide(KUBELET, action(action)) instanceof Decision.Allowed;
    }

    private static Action action(String text) {
        String[] words = (text + " ").split(" ", -1);
        String[] path = (words[1] + "/").split("/", -1);
        String[] resource = path[0].split("\\.", 2);
        String[] name = words[2].split("/", -1);
        return new Action.OnResource(
                words[0],
                resource.length > 1 ? resource[1] : "",
                resource[0],
                path[1],
                name[0],
                name[1],
                "v1",
                new Selectors.OfText(words[3], ""));
    }
}
