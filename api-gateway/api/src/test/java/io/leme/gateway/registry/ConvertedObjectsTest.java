package io.leme.gateway.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.Reservation;
import io.leme.machinery.meta.status.ApiException;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class ConvertedObjectsTest {
    private final ApiObject object =
            ApiObject.own(
                    JsonNodeFactory.instance.objectNode().put("data", "x".repeat(100_000)), 1);

    @Test
    void unchangedObjectsCostNothing() {
        assertThat(convert(1000, each -> each)).hasSize(1000);
    }

    @Test
    void convertedObjectsKeepNoTree() {
        ApiObject converted = convert(3, each -> each.withApiVersion("v2")).getLast();

        assertThat(converted.apiVersion()).isEqualTo("v2");
        assertThat(converted.textOnly()).isSameAs(converted);
    }

    @Test
    void aConvertedListBeyondTheBudgetIsRefused() {
        assertThatThrownBy(() -> convert(1000, each -> each.withApiVersion("v2")))
                .isInstanceOf(ApiException.class);
    }

    private List<ApiObject> convert(int count, UnaryOperator<ApiObject> conversion) {
        try (Reservation request =
                new MemoryBudget(16 << 20, System::nanoTime).requests().open(() -> {})) {
            return RequestMemory.with(
                    request,
                    () -> ConvertedObjects.of(Collections.nCopies(count, object), conversion));
        }
    }
}
