package io.leme.simulation.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.ResourceList;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.simulation.config.NetworkSettings;
import io.leme.simulation.config.SimulationSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class AssumedObjectsTest extends SimulatedNodeFixture {
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final ApiKind ROLE = ApiKind.v1(RBAC, "Role", "roles");
    private static final ApiKind BINDING = ApiKind.v1(RBAC, "RoleBinding", "rolebindings");
    private static final String CREATE = "{apiGroups: [''], resources: [secrets], verbs: [create]}";
    private static final String RUNNING = "Running Ready app=running";
    private static final String WAITING = "Pending app=CreateContainerConfigError";

    @Test
    void theSecretThatADeletedHookNamedIsNotWaitedForEvenAfterARestart() {
        writer("Never", "args: ['--secret-name=$(NAME)'], env: [{name: NAME, value: serving}]");
        admin.deleteNow(get(ApiKind.POD, "writer"));
        restart(2, Duration.ZERO);

        assertThat(reader("serving")).isEqualTo(RUNNING);
        assertThat(reader("servnig")).isEqualTo(WAITING);
        assertThat(events("serving"))
                .containsOnlyOnce(
                        ("SimulatedWriter: Secret \"serving\" does not exist, and is not"
                                        + " waited for: Pod writer would have written it,")
                                + " but no container runs here. To wait for it, start"
                                + " Leme with --strict-simulation.");
        assertThat(names(ApiKind.SECRET)).isEmpty();
    }

    @Test
    void aHookWritesWhatItsRoleNamesAndNothingElse() {
        grant(
                CREATE
                        + ", {apiGroups: [''], resources: [secrets], verbs: [get],"
                        + " resourceNames: [redis]}");
        writer("Never", "args: [init]");
        delete(ROLE, "writer");

        assertThat(reader("redis")).isEqualTo(RUNNING);
        assertThat(reader("other")).isEqualTo(WAITING);
    }

    @Test
    void aHookThatMayCreateSecretsAndNamesNoneExcusesAnyButNoKey() {
        grant(CREATE);
        writer("Never", "args: [init]");
        create(ApiKind.SECRET, "metadata: {name: empty}");

        assertThat(reader("any")).isEqualTo(RUNNING);
        assertThat(reader("empty")).isEqualTo(WAITING);
    }

    @Test
    void aHookThatFailsOrHasNothingToDoWithSecretsExcusesNone() {
        pod(
                "failed",
                "exit-code: 1",
                "restartPolicy: Never, containers: [{name: app, image: a, args:"
                        + " [--secret-name=db]}]");
        writer("Never", "args: [migrate, --host, db]");

        assertThat(reader("db")).isEqualTo(WAITING);
        assertThat(get(ApiKind.NAMESPACE, "default").metadata().has("annotations")).isFalse();
    }

    @Test
    void aRunningOperatorWritesWhatItMentionsOnceItMay() {
        writer("Always", "args: [--certs=certs]");
        assertThat(reader("certs")).isEqualTo(WAITING);

        grant(CREATE);

        assertThat(reader("other")).isEqualTo(WAITING);
        assertThat(summary("certs")).isEqualTo(RUNNING);
    }

    @Test
    void anOperatorThatMayUpdateASecretFillsIt() {
        create(ApiKind.SECRET, "metadata: {name: empty}");
        grant("{apiGroups: [''], resources: [secrets], verbs: [update], resourceNames: [empty]}");
        writer("Always", "args: []");

        assertThat(reader("empty")).isEqualTo(RUNNING);
    }

    @Test
    void aControllerWritesTheSecretThatItsCustomObjectAsksFor() {
        serve(List.of(new OneCertificate()));
        create(
                ApiKind.v1(
                        "apiextensions.k8s.io",
                        "CustomResourceDefinition",
                        "customresourcedefinitions"),
                """
                metadata: {name: certificates.a.example}
                spec: {group: a.example, scope: Namespaced,
                  names: {kind: Certificate, plural: certificates},
                  versions: [{name: v1, served: true, storage: true,
                    schema: {openAPIV3Schema: {type: object}}}]}
                """);
        grant(
                CREATE
                        + ", {apiGroups: [a.example], resources: [certificates/status],"
                        + " verbs: [update]}");
        assertThat(reader("web-tls")).isEqualTo(WAITING);

        writer("Always", "args: []");

        assertThat(reader("web")).isEqualTo(WAITING);
        assertThat(summary("web-tls")).isEqualTo(RUNNING);
    }

    @Test
    void aNamespaceThatCannotBeChangedDoesNotHoldUpAHook() {
        intercept(request -> {
            if (request instanceof ApiRequest.Update && request.kind().equals(ApiKind.NAMESPACE)) {
                throw ApiErrors.badRequest("denied by a policy");
            }
        });

        writer("Never", "args: [--secret-name=serving]");

        assertThat(summary("writer")).startsWith("Succeeded");
    }

    @Test
    void aStrictSimulationWaitsAlsoForWhatWasAssumedBefore() {
        writer("Never", "args: [--secret-name=serving]");
        stopNodes();
        run(context ->
                SimulatedNodes.register(
                        context,
                        new SimulationSettings(
                                2,
                                Duration.ZERO,
                                1,
                                Optional.empty(),
                                true,
                                NetworkSettings.STANDARD)));

        assertThat(reader("serving")).isEqualTo(WAITING);
    }

    private void writer(String restartPolicy, String fields) {
        pod(
                "writer",
                "",
                ("serviceAccountName: writer, restartPolicy: %s, containers: [{name:"
                                + " app, image: a, %s}]")
                        .formatted(restartPolicy, fields));
    }

    private void grant(String rules) {
        create(ROLE, "{metadata: {name: writer}, rules: [" + rules + "]}");
        create(
                BINDING,
                "{metadata: {name: writer}, roleRef: {kind: Role, name: writer},"
                        + " subjects: [{kind: ServiceAccount, name: writer}]}");
    }

    /// Starts a pod that has the name of the Secret that it reads, and sums it up a second later.
    private String reader(String secret) {
        pod(
                secret,
                "",
                ("containers: [{name: app, image: a,"
                                + " env: [{name: A, valueFrom: {secretKeyRef: {name: %s,"
                                + " key: a}}}]}]")
                        .formatted(secret));
        advanceSeconds(1);
        return summary(secret);
    }

    /// The resource of a custom kind, with one object.
    private static final class OneCertificate implements Resource {
        private static final GroupVersion VERSION = new GroupVersion("a.example", "v1");

        @Override
        public ResourceDefinition definition() {
            return new ResourceDefinitionBuilder(VERSION, "certificates", "Certificate")
                    .verbs("list")
                    .build();
        }

        @Override
        public ResourceList list(String namespace, ListOptions options) {
            ObjectNode object = yaml("{metadata: {name: web}, spec: {secretName: web-tls}}");
            return new ResourceList(
                    VERSION,
                    "CertificateList",
                    1,
                    "",
                    OptionalLong.empty(),
                    List.of(ApiObject.own(object, 1)));
        }
    }
}
