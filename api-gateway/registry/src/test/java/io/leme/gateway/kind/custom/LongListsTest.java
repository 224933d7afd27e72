package io.leme.gateway.kind.custom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.machinery.codec.text.SettledParts;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.Reservation;
import io.leme.machinery.meta.status.FieldError;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/// Schemas that meet lists with more mistakes than are collected.
class LongListsTest {
    private static final String NUMBERS = Collections.nCopies(5000, 1).toString();
    private static final String TEXTS = "{'items':{'type':'string'}}";

    @Test
    void anAlternativeThatIsStoppedDecidesNothingForTheOthers() throws IOException {
        assertThat(errors(TEXTS)).hasSize(1001);
        assertThat(errors("{'anyOf':[" + TEXTS + ",{}]}")).isEmpty();
        assertThat(errors("{'oneOf':[" + TEXTS + "," + TEXTS + ",{}]}")).isEmpty();
        assertThat(errors("{'not':" + TEXTS + "}")).isEmpty();
        assertThat(errors("{'allOf':[{}," + TEXTS + "]}")).isNotEmpty();
    }

    @Test
    void longEnumsTellNumbersFromTexts() throws IOException {
        String others = "{'items':{'enum':[" + "0,".repeat(20);

        assertThat(errors(others + "1]}}")).isEmpty();
        assertThat(errors(others + "'1']}}")).isNotEmpty();
    }

    @Test
    void defaultsAreChargedForEachElement() throws IOException {
        JsonNode schema = json("{'items':{'properties':{'a':{'default':" + NUMBERS + "}}}}");
        JsonNode list = json(Collections.nCopies(100, "{}").toString());

        try (Reservation memory =
                new MemoryBudget(8 << 20, System::nanoTime).requests().open(() -> {})) {
            Supplier<JsonNode> defaulting =
                    () -> {
                        new SchemaDefaults(schema, new SettledParts()).applyCharged(list);
                        return list;
                    };
            assertThatThrownBy(() -> RequestMemory.with(memory, defaulting))
                    .hasMessageContaining("MB of memory");
        }
    }

    private static List<FieldError> errors(String schema) throws IOException {
        return SchemaValidation.check(json(NUMBERS), null, json(schema));
    }

    private static JsonNode json(String text) throws IOException {
        return new ObjectMapper().readTree(text.replace('\'', '"'));
    }
}
