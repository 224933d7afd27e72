package io.leme.gateway.kind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.syntax.SingleQuotedJson;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What writes set, keep and drop without being asked, and what depends on the stored status.
class PreparedWritesTest extends EngineFixture {
    private static final String POD =
            "{'metadata':{'name':'p'%s},'spec':{%s'containers':[{'name':'c','image':'i'%s}]}}";
    private static final String CLAIM =
            "{'metadata':{'name':'c'},'spec':{%s,'accessModes':['ReadWriteOnce'],"
                    + "'resources':{'requests':{'storage':'1Gi'}}}}";

    private final Resource pods = resource("", "pods");
    private final Resource claims = resource("", "persistentvolumeclaims");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "unconfined|{'type':'Unconfined'}",
                "localhost/x|{'type':'Localhost','localhostProfile':'x'}",
                "localhost/|{}"
            })
    void anAppArmorAnnotationBecomesAField(String annotation, String profile) {
        String annotations =
                ",'annotations':"
                        + "{'container.apparmor.security.beta.kubernetes.io/c':'"
                        + annotation
                        + "'}";

        ObjectNode pod = create(pods, POD.formatted(annotations, "", "")).copy();

        assertThat(pod.withObject("/spec/containers/0/securityContext/appArmorProfile"))
                .isEqualTo(tree(profile));
    }

    @Test
    void aPodWithResourcesGetsTheLimitsOfItsContainers() {
        ApiObject pod =
                create(
                        pods,
                        POD.formatted(
                                "",
                                "'resources':{'requests':{'cpu':'1'}},",
                                ",'resources':{'limits':{'cpu':'1','hugepages-2Mi':'4Mi'}}"));

        assertThat(pod.tree().at("/spec/resources/limits"))
                .isEqualTo(tree("{'hugepages-2Mi':'4Mi','cpu':'1'}"));
    }

    @ParameterizedTest
    @CsvSource({
        "containerStatuses,7,true",
        "containerStatuses,8,false",
        "ephemeralContainerStatuses,7,false"
    })
    void aContainerRunsAgainOnlyIfARuleSaysSo(String list, int exitCode, boolean allowed) {
        ApiObject pod =
                create(
                        pods,
                        POD.formatted(
                                "",
                                "",
                                ",'restartPolicy':'Never','restartPolicyRules':[{'action':"
                                        + "'Restart',"
                                        + "'exitCodes':{'operator':'In','values':[7]}}]"));
        String state = "{'status':{'%s':[{'name':'c','state':{%s}}]}}";
        status(pods, pod, state.formatted(list, "'terminated':{'exitCode':" + exitCode + "}"));

        if (allowed) {
            status(pods, pod, state.formatted(list, "'running':{}"));
        } else {
            assertThatThrownBy(() -> status(pods, pod, state.formatted(list, "'running':{}")))
                    .hasMessageContaining("may not be transitioned to non-terminated state");
        }
    }

    @Test
    void aConditionKeepsItsGenerationIfTheWriterKnowsNone() {
        ApiObject pod = create(pods, POD.formatted("", "", ""));
        String condition = "{'status':{'conditions':[{'type':'Ready',%s}]}}";
        status(pods, pod, condition.formatted("'status':'False','observedGeneration':1"));

        JsonNode written = status(pods, pod, condition.formatted("'status':'True'"));

        assertThat(written.at("/status/conditions/0/observedGeneration").asInt()).isOne();
    }

    @Test
    void aClaimHasNoSourceInAnotherNamespace() {
        ApiObject claim =
                create(
                        claims,
                        CLAIM.formatted(
                                "'dataSourceRef':{'kind':'PersistentVolumeClaim','name':'x',"
                                        + "'namespace':'other'}"));

        assertThat(claim.tree().path("spec").has("dataSourceRef")).isFalse();
    }

    @Test
    void aClaimKeepsAnAttributesClassOnceOneIsApplied() {
        ApiObject claim = create(claims, CLAIM.formatted("'volumeAttributesClassName':'a'"));
        status(
                claims,
                claim,
                "{'status':{'phase':'Bound','currentVolumeAttributesClassName':'a'}}");

        assertThatThrownBy(() ->
                        write(claims, claim, "", "{'spec':{'volumeAttributesClassName':null}}"))
                .hasMessageContaining("update to nil is forbidden");
    }

    @Test
    void anAccountNamesItsSecretsByNameAlone() {
        ApiObject account =
                create(
                        resource("", "serviceaccounts"),
                        "{'metadata':{'name':'a'},'secrets':[{'name':'s','namespace':'other'}]}");

        assertThat(account.tree().at("/secrets/0")).isEqualTo(tree("{'name':'s'}"));
    }

    @Test
    void aSystemPriorityClassStays() {
        Resource classes = resource("scheduling.k8s.io", "priorityclasses");

        assertThatThrownBy(() -> GatewayWrites.delete(classes, name("", "system-node-critical")))
                .hasMessageEndingWith("this is a system priority class and cannot be deleted");
    }

    @Test
    void theStatusOfAnApiServiceChangesNoMetadata() {
        Resource services = resource("apiregistration.k8s.io", "apiservices");
        ApiObject service =
                createIn(
                        services,
                        "",
                        "{'metadata':{'name':'v1.a.example'},'spec':{'group':'a.example',"
                                + "'version':'v1',"
                                + "'groupPriorityMinimum':1,'versionPriority':1}}");

        JsonNode written = status(services, service, "{'metadata':{'labels':{'a':'b'}}}");

        assertThat(written.path("metadata").has("labels")).isFalse();
    }

    @Test
    void aDefinitionKeepsItsApproval() {
        Resource definitions = resource("apiextensions.k8s.io", "customresourcedefinitions");
        ApiObject definition =
                createIn(
                        definitions,
                        "",
                        "{'metadata':{'name':'as.x.k8s.io','annotations':"
                                + "{'api-approved.kubernetes.io':"
                                + "'unapproved'}},'spec':{'group':'x.k8s.io','scope':"
                                + "'Cluster','names':"
                                + "{'plural':'as','kind':'A'},'versions':[{'name':'v1',"
                                + "'served':true,"
                                + "'storage':true,'schema':{'openAPIV3Schema':{'type':"
                                + "'object'}}}]}}");

        assertThatThrownBy(() ->
                        write(definitions, definition, "", "{'metadata':{'annotations':null}}"))
                .hasMessageContaining("protected groups must have approval annotation");
    }

    @Test
    void aSecretAndAPodThatWereStoredUnderWeakerRulesStayWritable() {
        store(
                "secrets",
                "{'kind':'Secret','apiVersion':'v1','metadata':{%s},"
                        + "'type':'kubernetes.io/ssh-auth','data':{'ssh-privatekey':''}}");
        store(
                "pods",
                "{'kind':'Pod','apiVersion':'v1','metadata':{%s,'annotations':"
                        + "{'kubernetes.io/config.mirror':'x'}},'spec':{'containers':[{'name':'c',"
                        + "'image':'i','securityContext':{'procMount':'Unmasked'}}]}}");

        for (Resource resource : List.of(secrets, pods)) {
            JsonNode written =
                    write(
                            resource,
                            resource.get(name("default", "old"), ""),
                            "",
                            "{'metadata':{'annotations':{'a':'b'}}}");
            assertThat(written.at("/metadata/annotations/a").asText()).isEqualTo("b");
        }
    }

    private void store(String plural, String json) {
        String object = json.replace("%s", "'name':'old','namespace':'default','uid':'u'");
        keys.put("/registry/" + plural + "/default/old", SingleQuotedJson.bytes(object), 0);
    }

    private JsonNode status(Resource resource, ApiObject object, String patch) {
        return write(resource, object, "status", patch);
    }

    private JsonNode write(Resource resource, ApiObject object, String subresource, String patch) {
        return mergePatch(resource, object.name(), subresource, patch).tree();
    }
}
