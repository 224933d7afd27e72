package io.leme.gateway.admission.warning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionFixture;
import org.junit.jupiter.api.Test;

/// Warnings of definitions and of drivers, which are those of kube-apiserver 1.37.
class DefinitionWarningsTest extends AdmissionFixture {
    private static final String SET =
            "{'type':'array','x-kubernetes-list-type':'set','items':{'type':'%s'}}";

    @Test
    void whatASchemaDeclaresWithoutEffectIsWarnedOfWhenItIsAdded() {
        ObjectNode old = definition("'a':{'type':'string','format':'color'}");
        ObjectNode changed =
                definition(
                        "'a':{'type':'string','format':'color'},"
                                + "'b':{'type':'integer','format':'uint8'},"
                                + "'c':{'type':'string','format':'date-time'},"
                                + "'d':"
                                + SET.formatted("string")
                                + ",'e':{'additionalProperties':"
                                + SET.formatted("object")
                                + "}");

        DefinitionWarnings.about(changed, old, warnings::add);

        assertThat(warnings)
                .containsExactly(
                        "unrecognized format \"uint8\"",
                        "x-kubernetes-list-type: set for items of type \"object\" is not"
                                + " supported by server-side apply or CEL validation rules");
    }

    @Test
    void aDriverWithCapitalsIsWarnedOf() {
        use(new ObjectWarnings());

        create(
                "resourceslices",
                "{'metadata':{'name':'s'},'spec':{'driver':'GPU.example','nodeName':'n',"
                        + "'pool':{'name':'p','resourceSliceCount':1}}}");

        assertThat(warnings)
                .containsExactly(
                        "spec.driver: driver names should be lowercase; \"GPU.example\""
                                + " contains uppercase characters");
    }

    private static ObjectNode definition(String properties) {
        return tree(
                "{'spec':{'versions':[{'schema':{'openAPIV3Schema':{'properties':{"
                        + properties
                        + "}}}}]}}");
    }
}
