package io.leme.gateway.kind.custom;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.machinery.meta.option.ListOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefinitionNamesTest extends CustomResourceDefinitionFixture {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'kind':'Ship','shortNames':['boats']|PluralConflict|boats",
                "'kind':'Ship','singular':'boat'|SingularConflict|boat",
                "'kind':'Boat','singular':'ship','listKind':'Fleet'|KindConflict|Boat",
                "'kind':'BoatList'|ListKindConflict|BoatList"
            })
    void aDefinitionWaitsUntilItsNamesAreFree(String names, String reason, String taken) {
        defineOther("ships", "a.example", names);
        define();
        Gateway gateway = new Gateway(NO_ADMISSION);

        eventually(() -> condition(0, "reason").equals(reason));
        assertThat(condition(0, "message")).isEqualTo("\"" + taken + "\" is already in use");
        assertThat(condition(1, "reason")).isEqualTo("NotAccepted");
        assertThat(gateway.served()).isEmpty();

        GatewayWrites.delete(definitions, name("", "ships.a.example"));

        eventually(() -> condition(1, "status").equals("True"));
        assertThat(gateway.served()).isPresent();
    }

    @Test
    void anotherGroupMayHaveTheSameNames() {
        defineOther("boats", "b.example", "'kind':'Boat'");
        defineOther("boats", "a.example", "'kind':'Boat','listKind':'Fleet'");

        assertThat(new Gateway(NO_ADMISSION).boats().list("", ListOptions.ALL).listKind())
                .isEqualTo("Fleet");
    }

    @Test
    void anEstablishedDefinitionIsServedWithoutANameThatIsTaken() {
        defineOther("ships", "a.example", "'kind':'Ship'");
        define();
        Gateway gateway = new Gateway(NO_ADMISSION);
        eventually(() -> condition(1, "status").equals("True"));

        ObjectNode changed = definitions.get(DEFINITION, "").copy();
        changed.withArray("/spec/names/shortNames").add("ship");
        GatewayWrites.update(definitions, DEFINITION, "", changed);

        eventually(() -> condition(0, "reason").equals("ShortNamesConflict"));
        assertThat(gateway.served().orElseThrow().definition().shortNames()).isEmpty();
    }

    private String condition(int index, String field) {
        return definitions
                .get(DEFINITION, "")
                .tree()
                .at("/status/conditions/" + index + "/" + field)
                .asText("");
    }

    private void defineOther(String plural, String group, String names) {
        createIn(
                definitions,
                "",
                """
                {'metadata':{'name':'%1$s.%2$s'},'spec':{'group':'%2$s','scope':'Namespaced',
                'names':{'plural':'%1$s',%3$s},'versions':[{'name':'v1','served':true,
                'storage':true,'schema':{'openAPIV3Schema':{'type':'object'}}}]}}
                """
                        .formatted(plural, group, names));
    }
}
