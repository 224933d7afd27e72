package io.leme.gateway.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.computed.PodBindings;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.WriteOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Admission sees a subresource in the kind that the client has written.
class SubresourceAdmissionTest extends PolicyFixture {
    private static final String POD = "'spec':{'containers':[{'name':'c','image':'i'}]}";

    @BeforeEach
    void start() {
        validating
                .bindings()
                .put("b", tree("{'spec':{'policyName':'p','validationActions':['Warn']}}"));
        mutating.bindings().put("b", tree("{'spec':{'policyName':'p'}}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"deployments", "replicasets", "statefulsets"})
    void aScaleIsMutatedAndValidated(String plural) {
        NamespacedName name =
                create(
                                plural,
                                "{'metadata':{'name':'a'},'spec':{'selector':"
                                        + "{'matchLabels':{'a':'b'}},'template':"
                                        + "{'metadata':{'labels':{'a':'b'}},"
                                        + POD
                                        + "}}}")
                        .name();
        mutating.policies()
                .put(
                        "p",
                        policy(
                                "*/scale",
                                "'mutations':[{'patchType':'ApplyConfiguration',"
                                        + "'applyConfiguration':{'expression':'Object{spec:"
                                        + " Object.spec{replicas: object.spec.replicas * 2}}'}}]"));
        warnOf("*/scale", "request.kind.kind + oldObject.kind + string(object.spec.replicas)");

        find(plural)
                .update(
                        anna,
                        name,
                        "scale",
                        tree("{'metadata':{'name':'a'},'spec':{'replicas':3}}"),
                        WriteOptions.DEFAULT);

        assertThat(warnings).singleElement().asString().endsWith(": ScaleScale6");
        assertThat(find(plural).get(name, "").tree().at("/spec/replicas").asInt()).isEqualTo(6);
    }

    @ParameterizedTest
    @CsvSource({"eviction,policy/v1,Eviction", "binding,v1,Binding"})
    void anActionIsACreation(String subresource, String version, String kind) {
        NamespacedName name = create("pods", "{'metadata':{'name':'a'}," + POD + "}").name();
        warnOf("pods/" + subresource, "request.operation + request.kind.kind + object.kind");
        ObjectNode body = tree("{'metadata':{'name':'a'},'target':{'name':'n'}}");
        body.put("apiVersion", version).put("kind", kind);

        find("pods").act(anna, name, subresource, body, WriteOptions.DEFAULT);

        assertThat(warnings).singleElement().asString().endsWith(": CREATE" + kind + kind);
    }

    @Test
    void aBindingThatIsCreatedAsAResourceIsSeenAsThat() {
        create("pods", "{'metadata':{'name':'a'}," + POD + "}");
        warnOf("bindings", "request.resource.resource + object.target.name");
        String body =
                "{'apiVersion':'v1','kind':'Binding','metadata':{'name':'a'},"
                        + "'target':{'name':'n'}}";

        new PodBindings(find("pods")).create(anna, "default", tree(body), WriteOptions.DEFAULT);

        assertThat(warnings).singleElement().asString().endsWith(": bindingsn");
    }

    private void warnOf(String resource, String message) {
        String rules = "'validations':[{'expression':'false','messageExpression':'?'}]";
        validating.policies().put("p", policy(resource, rules.replace("?", message)));
    }

    private static ObjectNode policy(String resource, String rules) {
        return tree("{'spec':{%s,%s}}".formatted(match(resource), rules));
    }
}
