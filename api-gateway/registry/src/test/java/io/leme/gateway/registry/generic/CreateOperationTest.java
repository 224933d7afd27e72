package io.leme.gateway.registry.generic;

import static io.leme.machinery.meta.ExpectedRefusal.refusalOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiStatus;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class CreateOperationTest extends EngineFixture {
    private static final String NAMED = "{'metadata':{'name':'a'}}";
    private static final String GENERATED = "{'metadata':{'generateName':'job-'}}";

    @Test
    void aLongPrefixIsCutSoThatTheGeneratedNameFits() {
        String prefix = "a".repeat(70);

        ApiObject created = create(configMaps, "{'metadata':{'generateName':'" + prefix + "'}}");

        assertThat(created.meta().name()).hasSize(63).startsWith("a".repeat(58));
        assertThat(created.meta().generateName()).isEqualTo(prefix);
    }

    @Test
    void aTakenGeneratedNameIsReplacedByAnother() {
        ApiObject first = create(configMapsWith(new Random(1)), GENERATED);

        ApiObject second = create(configMapsWith(new Random(1)), GENERATED);

        assertThat(second.meta().name()).startsWith("job-").isNotEqualTo(first.meta().name());
        assertThat(configMaps.list("default", ListOptions.ALL).items()).hasSize(2);
    }

    @Test
    void nameGenerationGivesUpWhenEveryNameIsTaken() {
        RandomGenerator constant = () -> 0;
        create(configMapsWith(constant), GENERATED);

        ApiStatus refused = refusalOf(() -> create(configMapsWith(constant), GENERATED));
        assertThat(refused.code()).isEqualTo(409);
        assertThat(refused.message())
                .isEqualTo(
                        "configmaps \"job-bbbbb\" already exists, the server"
                                + " was not able to generate a unique name for the object");
        assertThat(refused.details().retryAfterSeconds()).isOne();
    }

    @Test
    void theNameOfATerminatingObjectIsNotFreeYet() {
        ApiObject held = create(configMaps, "{'metadata':{'name':'a','finalizers':['x.io/y']}}");
        GatewayWrites.delete(configMaps, held.name());

        assertRefused(
                409,
                "object is being deleted: configmaps \"a\" already exists",
                () -> create(configMaps, NAMED));
    }

    @Test
    void aDryRunFindsThatTheNameIsTaken() {
        create(configMaps, NAMED);

        assertRefused(
                409,
                "configmaps \"a\" already exists",
                () -> configMaps.create(RequestContext.GATEWAY, "default", tree(NAMED), DRY_RUN));
    }

    @Test
    void theStatusOfANewObjectIsNotTakenFromItsWriter() {
        ApiObject created =
                create(
                        resource("apps", "deployments"),
                        "{'metadata':{'name':'d','generation':7},'spec':{'selector':{'matchLabels':"
                                + "{'a':'b'}},'template':{'metadata':{'labels':{'a':'b'}},'spec':"
                                + "{'containers':[{'name':'c','image':'i'}]}}},"
                                + "'status':{'readyReplicas':9}}");

        assertThat(created.tree().path("status")).isEmpty();
        assertThat(created.meta().generation()).isOne();
    }

    @Test
    void anObjectOfTheClusterHasNoNamespace() {
        ApiObject created =
                createIn(namespaces, "", "{'metadata':{'name':'n','namespace':'default'}}");

        assertThat(created.meta().namespace()).isEmpty();
    }

    @Test
    void pluginsSeeTheDefaultsAndWhatTheyChangeIsValidated() {
        AdmissionPlugin breaking =
                new AdmissionPlugin() {
                    @Override
                    public void mutate(AdmissionRequest request) {
                        if (request.kind().kind().equals("Secret")) {
                            assertThat(request.object().path("type").asText()).isEqualTo("Opaque");
                            request.object().withObject("/metadata/labels").put("a", "b c");
                        }
                    }
                };

        assertThatThrownBy(() -> create(secretsWith(breaking), NAMED))
                .hasMessageStartingWith(
                        "Secret \"a\" is invalid: metadata.labels: Invalid value: \"b c\": ");
        assertThat(secrets.list("default", ListOptions.ALL).items()).isEmpty();
    }

    @Test
    void aPluginIsToldWhenTheObjectWasNotStored() {
        List<String> calls = new ArrayList<>();
        AdmissionPlugin counting =
                new AdmissionPlugin() {
                    @Override
                    public void validate(AdmissionRequest request) {
                        calls.add("validate " + request.name());
                    }

                    @Override
                    public void writeAbandoned(AdmissionRequest request) {
                        calls.add("abandoned " + request.name());
                    }
                };
        Resource counted = secretsWith(counting);
        create(counted, NAMED);

        assertThatThrownBy(() -> create(counted, NAMED)).hasMessageContaining("already exists");

        assertThat(calls).containsExactly("validate a", "validate a", "abandoned a");
    }

    @Test
    void whoMayNotCreateCannotCreateByApplyEither() {
        RequestContext updater =
                new RequestContext(
                        RequestContext.GATEWAY.requester(),
                        _ -> {},
                        () -> {
                            throw ApiErrors.forbidden(
                                    configMaps.definition().resource().groupResource(),
                                    "a",
                                    "no create");
                        });

        assertRefused(
                403,
                "configmaps \"a\" is forbidden: no create",
                () ->
                        configMaps.apply(
                                updater,
                                name("default", "a"),
                                "",
                                tree("{'apiVersion':'v1','kind':'ConfigMap'," + NAMED.substring(1)),
                                WriteOptions.DEFAULT));
    }

    private Resource configMapsWith(RandomGenerator random) {
        return find("configmaps", new AdmissionChain(List.of()), random);
    }

    private Resource secretsWith(AdmissionPlugin plugin) {
        return find("secrets", new AdmissionChain(List.of(plugin)), new Random(7));
    }

    /// A resource of another gateway on the same store.
    private Resource find(String plural, AdmissionChain admission, RandomGenerator random) {
        ResourceDependencies dependencies =
                new ResourceDependencies(
                        new KindSchemas(schemas), admission, InstantSource.fixed(NOW), random);
        return BuiltInKinds.catalog(dependencies, stores)
                .find(new GroupVersionResource("", "v1", plural))
                .orElseThrow();
    }
}
