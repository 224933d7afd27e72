package io.leme.gateway.registry.generic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class UpdateOperationTest extends EngineFixture {
    private static final String DEPLOYMENT =
            "{'apiVersion':'apps/v1','kind':'Deployment','metadata':{'name':'d'%s},"
                    + "'spec':{'replicas':%d,'selector':{'matchLabels':{'a':'b'}},"
                    + "'template':{'metadata':{'labels':{'a':'b'}},'spec':{'containers':"
                    + "[{'name':'c','image':'i'}]}}}}";

    private final Resource deployments = resource("apps", "deployments");

    @Test
    void theGenerationCountsChangesOfTheSpecOnly() {
        ApiObject made = create(deployments, DEPLOYMENT.formatted("", 1));

        ApiObject labelled =
                update(deployments, made, DEPLOYMENT.formatted(",'labels':{'x':'y'}", 1));
        ApiObject scaled = update(deployments, made, DEPLOYMENT.formatted("", 2));

        assertThat(made.meta().generation()).isEqualTo(1);
        assertThat(labelled.meta().generation()).isEqualTo(1);
        assertThat(scaled.meta().generation()).isEqualTo(2);
    }

    @Test
    void whatTheServerSetsStaysAsItIs() {
        ApiObject made = create(deployments, DEPLOYMENT.formatted("", 1));

        ApiObject after =
                update(
                        deployments,
                        made,
                        DEPLOYMENT.formatted(
                                ",'generation':9,'creationTimestamp':'2000-01-01T00:00:00Z'", 1));

        assertThat(after.resourceVersion()).isEqualTo(made.resourceVersion());
        assertThat(after.meta().generation()).isOne();
    }

    @Test
    void anUpdateBeginsNoDeletion() {
        ApiObject made = create(configMaps, "{'metadata':{'name':'a'}}");

        for (String field :
                List.of(
                        "'deletionTimestamp':'2000-01-01T00:00:00Z'",
                        "'deletionGracePeriodSeconds':5")) {
            String changed = "{'metadata':{'name':'a'," + field + "}}";
            assertThatThrownBy(() -> update(configMaps, made, changed))
                    .hasMessageContaining("metadata.deletion")
                    .hasMessageEndingWith("field is immutable");
        }
    }

    @Test
    void anAbsentObjectIsNotFoundAndNotCreated() {
        assertRefused(
                404,
                "configmaps \"a\" not found",
                () ->
                        GatewayWrites.update(
                                configMaps,
                                name("default", "a"),
                                "",
                                tree("{'metadata':{'name':'a'}}")));
        assertThat(configMaps.list("default", ListOptions.ALL).items()).isEmpty();
    }

    @Test
    void theUidOfAnotherObjectIsAConflict() {
        ApiObject made = create(configMaps, "{'metadata':{'name':'a'}}");

        assertThatThrownBy(
                        () -> update(configMaps, made, "{'metadata':{'name':'a','uid':'other'}}"))
                .hasMessage(
                        "Operation cannot be fulfilled on configmaps \"a\": StorageError: invalid"
                                + " object, Code: 4, Key: /registry/configmaps/default/a,"
                                + " ResourceVersion: 0, AdditionalErrorMsg: Precondition"
                                + " failed: UID"
                                + " in precondition: other, UID in object meta: "
                                + made.meta().uid());
        assertRefused(
                422,
                "ConfigMap \"a\" is invalid: metadata.uid: Invalid value: \"other\": field is"
                        + " immutable",
                () -> patch(made, PatchType.MERGE_PATCH, "{'metadata':{'uid':'other'}}"));
    }

    @Test
    void theBodyHasTheNameAndTheNamespaceOfTheUrl() {
        ApiObject made = create(configMaps, "{'metadata':{'name':'a'}}");

        assertRefused(
                400,
                "the name of the object (b) does not match the name on the URL (a)",
                () -> update(configMaps, made, "{'metadata':{'name':'b'}}"));
        assertRefused(
                400,
                "the name of the object (a based on URL) was undeterminable: name must be provided",
                () -> update(configMaps, made, "{'metadata':{}}"));
        assertRefused(
                400,
                "the namespace of the provided object does not match the namespace sent on the"
                        + " request",
                () -> update(configMaps, made, "{'metadata':{'name':'a','namespace':'b'}}"));
    }

    @Test
    void aDryRunAnswersWithTheChangeAndWritesNothing() {
        ApiObject made = create(configMaps, "{'metadata':{'name':'a'},'data':{'k':'1'}}");
        long revision = keys.revision();
        ObjectNode changed = tree("{'metadata':{'name':'a'},'data':{'k':'2'}}");

        Resource.Written written =
                configMaps.update(RequestContext.GATEWAY, made.name(), "", changed, DRY_RUN);

        assertThat(written.object().tree().at("/data/k").asText()).isEqualTo("2");
        assertThat(written.object().resourceVersion()).isEqualTo(made.resourceVersion());
        assertThat(keys.revision()).isEqualTo(revision);
        Resource.Written creating =
                leases.update(
                        RequestContext.GATEWAY,
                        name("default", "l"),
                        "",
                        tree("{'metadata':{'name':'l'}}"),
                        DRY_RUN);
        assertThat(creating.created()).isTrue();
        assertThat(leases.list("", ListOptions.ALL).items()).isEmpty();
    }

    @Test
    void aDryRunOfTheLastFinalizerRemovesNothing() {
        ApiObject held = create(configMaps, "{'metadata':{'name':'a','finalizers':['x.io/y']}}");
        GatewayWrites.delete(configMaps, held.name());

        configMaps.patch(
                RequestContext.GATEWAY,
                held.name(),
                "",
                read(PatchType.MERGE_PATCH, "{'metadata':{'finalizers':null}}"),
                DRY_RUN);

        assertThat(configMaps.get(held.name(), "").meta().finalizers()).containsExactly("x.io/y");
    }

    @Test
    void aPatchIsAppliedAgainWhenSomeoneElseWasFaster() {
        ApiObject made = create(configMaps, "{'metadata':{'name':'a'},'data':{'n':'1'}}");
        List<String> seen = new ArrayList<>();
        ObjectPatch append =
                current -> {
                    String before = current.at("/data/n").asText();
                    if (seen.isEmpty()) {
                        patch(made, PatchType.MERGE_PATCH, "{'data':{'n':'2'}}");
                    }
                    seen.add(before);
                    ObjectNode object = current.deepCopy();
                    object.withObject("/data").put("n", before + "3");
                    return object;
                };

        ApiObject after = GatewayWrites.patch(configMaps, made.name(), "", append);

        assertThat(seen).containsExactly("1", "2");
        assertThat(after.tree().at("/data/n").asText()).isEqualTo("23");
    }

    @Test
    void unknownFieldsOfAPatchAreDroppedWithAWarningOrRefused() {
        ApiObject made =
                create(
                        configMaps,
                        "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'a'}}");
        List<String> warnings = new ArrayList<>();
        RequestContext context =
                new RequestContext(RequestContext.GATEWAY.requester(), warnings::add);
        ObjectPatch patch = read(PatchType.MERGE_PATCH, "{'daata':{'k':'v'}}");

        ApiObject after =
                configMaps.patch(context, made.name(), "", patch, WriteOptions.DEFAULT).object();

        assertThat(after.resourceVersion()).isEqualTo(made.resourceVersion());
        assertThat(warnings).containsExactly("unknown field \"daata\"");
        WriteOptions strict = new WriteOptions(false, "", FieldValidation.STRICT, false);
        assertThatThrownBy(() -> configMaps.patch(context, made.name(), "", patch, strict))
                .hasMessageContaining("strict decoding error: unknown field \"daata\"");
    }

    @Test
    void anUpdateCannotEndOrPostponeADeletion() {
        ApiObject held = create(configMaps, "{'metadata':{'name':'a','finalizers':['x.io/y']}}");
        GatewayWrites.delete(configMaps, held.name());
        ObjectNode terminating = configMaps.get(held.name(), "").copy();
        ObjectMeta.of(terminating).set("deletionTimestamp", "");

        ApiObject after = update(configMaps, held, terminating.toString());

        assertThat(after.meta().isTerminating()).isTrue();
    }
}
