package io.leme.gateway.registry.generic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.WriteOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Server-side apply and the managers that it keeps of each field, through the whole engine.
class ServerSideApplyTest extends EngineFixture {
    @Test
    void theFirstApplyCreatesTheObject() {
        Resource.Written first = apply("one", false, "'data':{'a':'1'}");
        Resource.Written second = apply("one", false, "'data':{'a':'1'}");

        assertThat(first.created()).isTrue();
        assertThat(second.created()).isFalse();
        assertThat(second.object().resourceVersion()).isEqualTo(first.object().resourceVersion());
        assertThat(owners()).containsExactly("one Apply {\"f:data\":{\"f:a\":{}}}");
    }

    @Test
    void whatIsNoLongerAppliedIsRemovedUnlessSomeoneElseHasItToo() {
        apply("one", false, "'data':{'a':'1','b':'1'}");
        apply("two", false, "'data':{'b':'1'}");

        apply("one", false, "'data':{}");

        assertThat(data()).isEqualTo(tree("{'b':'1'}"));
    }

    @Test
    void theFieldOfAnotherManagerIsTakenOnlyByForce() {
        apply("one", false, "'data':{'a':'1','b':'1'}");

        assertRefused(
                409,
                "Apply failed with 1 conflict: conflict with \"one\": .data.a",
                () -> apply("two", false, "'data':{'a':'2'}"));
        apply("two", true, "'data':{'a':'2'}");

        assertThat(data()).isEqualTo(tree("{'a':'2','b':'1'}"));
        assertThat(owners())
                .containsExactly(
                        "one Apply {\"f:data\":{\"f:b\":{}}}",
                        "two Apply {\"f:data\":{\"f:a\":{}}}");
    }

    @Test
    void allConflictsAreToldAtOnceByTheirManagers() {
        apply("one", false, "'data':{'a':'1'}");
        apply("two", false, "'data':{'b':'1'}");

        assertRefused(
                409,
                "Apply failed with 2 conflicts: conflicts with \"one\":\n- .data.a\nconflicts with"
                        + " \"two\":\n- .data.b",
                () -> apply("three", false, "'data':{'a':'2','b':'2'}"));
    }

    @Test
    void whoPatchesAFieldOwnsItFromThenOn() {
        apply("one", false, "'data':{'a':'1','b':'1'}");

        configMaps.patch(
                RequestContext.GATEWAY,
                name("default", "a"),
                "",
                read(PatchType.MERGE_PATCH, "{'data':{'a':'2'}}"),
                new WriteOptions(false, "editor", FieldValidation.WARN, false));

        assertThat(owners())
                .containsExactly(
                        "one Apply {\"f:data\":{\"f:b\":{}}}",
                        "editor Update {\"f:data\":{\"f:a\":{}}}");
        assertRefused(
                409,
                "Apply failed with 1 conflict: conflict with \"editor\" using v1: .data.a",
                () -> apply("one", false, "'data':{'a':'1','b':'1'}"));
    }

    @Test
    void applyingAZeroAgainWritesNothing() {
        ApiObject first = apply("one", false, "'data':{}").object();
        advance(Duration.ofSeconds(5));

        assertThat(apply("one", false, "'data':{}").object().resourceVersion())
                .isEqualTo(first.resourceVersion());
    }

    @Test
    void aDryRunOfAnApplyCreatesNothing() {
        long revision = keys.revision();

        ObjectNode configuration =
                tree("{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'a'}}");
        Resource.Written would =
                configMaps.apply(
                        RequestContext.GATEWAY,
                        name("default", "a"),
                        "",
                        configuration,
                        new WriteOptions(true, "one", FieldValidation.STRICT, false));

        assertThat(would.created()).isTrue();
        assertThat(keys.revision()).isEqualTo(revision);
    }

    @Test
    void portsAreMergedByNumberAndProtocol() {
        Resource services = resource("", "services");
        applyPorts(services, "one", "{'name':'a','port':53,'protocol':'TCP'}");

        applyPorts(services, "two", "{'name':'b','port':53,'protocol':'UDP'}");

        assertThat(services.get(name("default", "s"), "").tree().at("/spec/ports"))
                .extracting(each -> each.path("name").asText())
                .containsExactly("a", "b");
    }

    private static void applyPorts(Resource services, String manager, String port) {
        services.apply(
                RequestContext.GATEWAY,
                name("default", "s"),
                "",
                tree(
                        "{'apiVersion':'v1','kind':'Service','metadata':{'name':'s'},"
                                + "'spec':{'ports':["
                                + port
                                + "]}}"),
                new WriteOptions(false, manager, FieldValidation.STRICT, false));
    }

    private Resource.Written apply(String manager, boolean force, String fields) {
        ObjectNode configuration =
                tree(
                        "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'a'},"
                                + fields
                                + "}");
        return configMaps.apply(
                RequestContext.GATEWAY,
                name("default", "a"),
                "",
                configuration,
                new WriteOptions(false, manager, FieldValidation.STRICT, force));
    }

    private JsonNode data() {
        return configMaps.get(name("default", "a"), "").tree().path("data");
    }

    private List<String> owners() {
        List<String> owners = new ArrayList<>();
        for (JsonNode entry :
                configMaps.get(name("default", "a"), "").tree().at("/metadata/managedFields")) {
            owners.add(
                    entry.path("manager").asText()
                            + " "
                            + entry.path("operation").asText()
                            + " "
                            + entry.path("fieldsV1"));
        }
        return owners;
    }
}
