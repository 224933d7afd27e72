package io.leme.gateway.kind.custom;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.option.ListOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangedDefinitionsTest extends CustomResourceDefinitionFixture {
    private static final GroupVersionKind OTHER = new GroupVersionKind("b.example", "v1", "Boat");

    @Test
    void aDefinitionComesAndGoesWithoutRebuildingAnother() {
        var first = new Gateway(NO_ADMISSION);
        define();
        eventually(() -> definitions.get(DEFINITION, "").tree().toString().contains("Established"));
        first.controller.close();
        var gateway = new Gateway(NO_ADMISSION);
        Resource boats = gateway.boats();
        KindSchemas kinds = served.dependencies().schemas();

        define("boats", OTHER.group(), "v1");
        eventually(() -> kinds.find(OTHER).isPresent());
        GatewayWrites.delete(definitions, name("", "boats.b.example"));
        eventually(() -> kinds.find(OTHER).isEmpty());

        assertThat(gateway.boats()).isSameAs(boats);
    }

    @Test
    void aWaitingDefinitionIsReportedAgainOnlyIfItsStatusChanges() {
        define();
        define("ships", "a.example", "v1");
        var names = new DefinitionNames();
        definitions.list("", ListOptions.ALL).items().forEach(names::put);
        List<DefinitionNames.Naming> first = names.decide(NOW);
        assertThat(first)
                .map(each -> DefinitionNames.isRefused(each.applied()))
                .containsExactly(false, true);

        assertThat(names.put(ApiObject.own(first.getFirst().applied(), 1000))).isTrue();
        assertThat(names.decide(NOW)).isEmpty();

        names.remove(DEFINITION.name());
        assertThat(names.decide(NOW))
                .map(each -> DefinitionNames.isRefused(each.applied()))
                .containsExactly(false);
    }
}
