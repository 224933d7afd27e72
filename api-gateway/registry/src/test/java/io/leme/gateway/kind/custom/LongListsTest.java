package io.leme.gateway.kind.custom;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.codec.text.SettledParts;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.Reservation;
import io.leme.machinery.meta.status.FieldError;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/// Schemas that meet lists with more mistakes than are collected.
class LongListsTest {
    private static final String NUMBERS = Collections.nCopies(5000, 1).toString();
    private static final String TEXTS = "{'items':{'type':'string'}}";

    @Test
    void anAlternativeThatIsStoppedDecidesNothingForTheOthers() {
        assertThat(errors(TEXTS)).hasSize(1001);
        assertThat(errors("{'anyOf':[" + TEXTS + ",{}]}")).isEmpty();
        assertThat(errors("{'oneOf':[" + TEXTS + "," + TEXTS + ",{}]}")).isEmpty();
        assertThat(errors("{'not':" + TEXTS + "}")).isEmpty();
        assertThat(errors("{'allOf':[{}," + TEXTS + "]}")).isNotEmpty();
    }

    @Test
    void longEnumsTellNumbersFromTexts() {
        String others = "{'items':{'enum':[" + "0,".repeat(20);

        assertThat(errors(others + "1]}}")).isEmpty();
        assertThat(errors(others + "'1']}}")).isNotEmpty();
    }

    @Test
    void defaultsAreChargedForEachElement() {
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

    private static List<FieldError> errors(String schema) {
        return SchemaValidation.check(json(NUMBERS), null, json(schema));
    }
}
