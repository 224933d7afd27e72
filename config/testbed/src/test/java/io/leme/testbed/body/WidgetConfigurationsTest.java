package io.leme.testbed.body;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class WidgetConfigurationsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final WidgetConfigurations widgets = new WidgetConfigurations("example.com", 2);

    @Test
    void twoConfigurationsOfAWidgetDifferInOneField() throws IOException {
        JsonNode first = JSON.readTree(widgets.configuration(1, 7));
        JsonNode second = JSON.readTree(widgets.configuration(1, 8));

        assertThat(first.at("/metadata/name").asText()).isEqualTo(WidgetConfigurations.name(1));
        assertThat(second).isNotEqualTo(first);
        second.withObjectProperty("spec").set("revision", first.at("/spec/revision"));
        assertThat(second).isEqualTo(first);
    }

    @Test
    void widgetsHaveTheirOwnSettings() throws IOException {
        assertThat(JSON.readTree(widgets.configuration(0, 7)).at("/spec/settings"))
                .isNotEqualTo(JSON.readTree(widgets.configuration(1, 7)).at("/spec/settings"));
    }
}
