package io.leme.gateway.admission.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.PermissionCheck;
import io.leme.gateway.admission.RequesterPermissions;
import io.leme.gateway.admission.node.NodeRestriction;
import io.leme.gateway.admission.plugin.AdmissionRequests;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Who may write trust bundles, and ask for and answer pod certificates. The users have no rights
/// but those that a test grants.
class CertificateAccessTest extends EngineFixture {
    private static final User USER = new User("u", "", List.of());
    private static final User KUBELET = new User("system:node:n1", "", List.of(User.NODES));
    private static final String BUNDLE =
            "{'metadata':{%s},'spec':{'signerName':'example.com/s','trustBundle':'%s'}}";

    /// As `VERB RESOURCE NAME`.
    private final Set<String> granted = new HashSet<>();

    private final RequesterPermissions permissions =
            (_, verb, resource, _, name) ->
                    granted.contains(verb + " " + resource + " " + name.name());
    private final NodeRestriction restriction =
            new NodeRestriction(new CatalogLookup(() -> catalog), new Grants());

    @ParameterizedTest
    @CsvSource({
        "attest,example.com/s,true",
        "attest,example.com/*,true",
        "attest,example.com/t,false",
        "attest,com/*,false",
        "sign,example.com/s,false"
    })
    void aBundleNeedsTheRightToAttestForItsSigner(String verb, String signer, boolean allowed) {
        granted.add(verb + " signers.certificates.k8s.io " + signer);
        Runnable create = () -> writeBundle(null, BUNDLE.formatted("", "a"));

        if (allowed) {
            create.run();
        } else {
            assertForbidden(
                    "user not permitted to attest for signerName \"example.com/s\"", create);
        }
    }

    @Test
    void withoutThatRightOnlyOwnersAndFinalizersOfABundleChange() {
        String before = BUNDLE.formatted("'finalizers':['a']", "a");

        writeBundle(before, BUNDLE.formatted("", "a"));
        writeBundle(null, "{'spec':{'trustBundle':'of no signer'}}");
        assertForbidden("attest", () -> writeBundle(before, BUNDLE.formatted("", "b")));
        assertForbidden(
                "attest", () -> writeBundle(before, BUNDLE.formatted("'labels':{'a':'b'}", "a")));
    }

    @Test
    void onlyTheSignerAnswersARequest() {
        String request = "{'spec':{'signerName':'example.com/s'},'status':{%s}}";
        var plugin = new PodCertificateSigning(permissions);
        ObjectNode pending = tree(request.formatted(""));
        AdmissionRequest denial =
                write(
                        USER,
                        "podcertificaterequests",
                        pending,
                        tree(request.formatted("'conditions':[{'type':'Denied'}]")));

        plugin.validate(write(USER, "podcertificaterequests", pending, pending));
        granted.add("sign signers.certificates.k8s.io example.com/t");
        assertThatThrownBy(() -> plugin.validate(denial))
                .hasMessageEndingWith(
                        "spec.signerName: Forbidden: User \"u\" is not permitted to"
                                + " \"sign\" for signer \"example.com/s\"");
        granted.add("sign signers.certificates.k8s.io example.com/s");
        plugin.validate(denial);
    }

    @ParameterizedTest
    @CsvSource({
        "nodeName,n2,403,which is not the requesting node",
        "nodeUID,x,500,inconsistent with the running node",
        "podName,gone,500,while retrieving pod",
        "podName,'',500,while retrieving pod",
        "podUID,x,500,which differs from running pod",
        "serviceAccountName,other,403,that differs from running pod",
        "serviceAccountUID,x,500,differs from the running service account",
        "signerName,example.com/t,403,does not mount a podCertificate",
        "signerName,'',403,does not mount a podCertificate"
    })
    void aKubeletAsksOnlyForWhatItsPodIsAndMounts(
            String field, String value, int code, String why) {
        ObjectNode request = requestFor("", "n1");
        ask(request);

        request.withObjectProperty("spec").put(field, value);

        assertThatThrownBy(() -> ask(request))
                .hasMessageContaining(why)
                .isInstanceOfSatisfying(
                        ApiException.class,
                        refusal -> assertThat(refusal.status().code()).isEqualTo(code));
    }

    @Test
    void aKubeletGetsNoCertificateOfAPodElsewhere() {
        assertForbidden("is not running on node", () -> ask(requestFor("", "n2")));
    }

    @Test
    void aKubeletGetsNoCertificateOfAMirrorPod() {
        assertForbidden(
                "is a mirror pod",
                () -> ask(requestFor("'kubernetes.io/config.mirror':'x'", "n1")));
    }

    @Test
    void aRoleAllowsAKubeletOtherSignersButNoUpdates() {
        ObjectNode request = requestFor("", "n1");
        request.withObjectProperty("spec").put("signerName", "example.com/t");
        granted.add("request-serviceaccounts-podcertificate-signer example.com:t sa");

        ask(request);
        assertForbidden(
                "unexpected operation UPDATE",
                () ->
                        restriction.mutate(
                                write(KUBELET, "podcertificaterequests", request, request)));
    }

    /// Creates the node `n1` and a pod, and returns the request of that node for the pod.
    private ObjectNode requestFor(String annotations, String nodeOfPod) {
        ApiObject node = createIn(resource("", "nodes"), "", "{'metadata':{'name':'n1'}}");
        ApiObject account = create(resource("", "serviceaccounts"), "{'metadata':{'name':'sa'}}");
        ApiObject pod =
                create(
                        resource("", "pods"),
                        """
                        {'metadata':{'name':'p','annotations':{%s}},'spec':{'nodeName':'%s',
                         'serviceAccountName':'sa','containers':[{'name':'c','image':'i'}],
                         'volumes':[{'name':'v','projected':{'sources':[{'downwardAPI':{}},
                          {'podCertificate':{'signerName':'example.com/s','keyType':'ED25519',
                           'keyPath':'k'}}]}}]}}
                        """
                                .formatted(annotations, nodeOfPod));
        return tree(
                """
                {'spec':{'signerName':'example.com/s','nodeName':'n1','nodeUID':'%s','podName':'p',
                 'podUID':'%s','serviceAccountName':'sa','serviceAccountUID':'%s'}}
                """
                        .formatted(node.meta().uid(), pod.meta().uid(), account.meta().uid()));
    }

    private void ask(ObjectNode request) {
        restriction.mutate(write(KUBELET, "podcertificaterequests", null, request));
    }

    private void writeBundle(@Nullable String before, String after) {
        new ClusterTrustBundleAttest(permissions)
                .validate(
                        write(
                                USER,
                                "clustertrustbundles",
                                before == null ? null : tree(before),
                                tree(after)));
    }

    private AdmissionRequest write(
            User user, String plural, @Nullable ObjectNode before, ObjectNode after) {
        ResourceDefinition type = resource("certificates.k8s.io", plural).definition();
        NamespacedName name = name(type.namespaced() ? "default" : "", "a");
        return AdmissionRequests.of(user, type.resource(), type.kind().kind(), name, before, after);
    }

    private static void assertForbidden(String why, Runnable write) {
        assertThatThrownBy(write::run)
                .hasMessageContaining("is forbidden: ")
                .hasMessageContaining(why);
    }

    private final class Grants implements PermissionCheck {
        @Override
        public Answer onResource(User user, ResourceAccess access) {
            return new Answer(
                    granted.contains(access.verb() + " " + access.resource() + " " + access.name()),
                    "");
        }

        @Override
        public Answer onPath(User user, String verb, String path) {
            return new Answer(false, "");
        }
    }
}
