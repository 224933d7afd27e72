package io.leme.gateway.history.diff;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupVersion;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvFileSource;

class ReferenceChecksTest {
    @ParameterizedTest
    @CsvFileSource(resources = "checked-undos.txt", delimiter = '|', quoteCharacter = '~')
    void whatComesBackIsCheckedAgainstThePresent(ArgumentsAccessor row) {
        String kind = Objects.requireNonNull(row.getString(0));
        String old = row.getString(1);
        String present = row.getString(2);
        String then = row.getString(3);
        String now = row.getString(4);
        String verdict = row.getString(5);
        String warning = row.getString(6);
        String inBody = row.getString(7);
        String[] name = kind.split("\\.", 2);
        var version = new GroupVersion(name.length == 1 ? "" : name[1], "v1");
        var planner =
                new UndoPlanner(
                        DiffSamples.SCHEMAS,
                        version.resource("things"),
                        version.kind(name[0]),
                        new ListedReferents(object(then), object(now)));

        UndoPlan plan = planner.plan(stored(old), stored(present), stored(present));

        assertThat(plan.request().isEmpty() ? "refused" : plan.risky() ? "risky" : "safe")
                .isEqualTo(verdict);
        if (warning == null) {
            assertThat(plan.warnings()).isEmpty();
        } else {
            assertThat(String.join("; ", plan.warnings())).contains(warning);
        }
        if (inBody != null) {
            String body = plan.request().orElseThrow().body().toString();
            assertThat(body.contains(inBody.substring(1)))
                    .as(body)
                    .isEqualTo(inBody.startsWith("+"));
        }
    }

    private static ObjectNode object(@Nullable String fields) {
        return DiffSamples.object(Objects.requireNonNullElse(fields, ""));
    }

    private static @Nullable ObjectNode stored(@Nullable String fields) {
        if (fields == null) {
            return null;
        }
        ObjectNode object = object(fields);
        object.withObjectProperty("metadata")
                .put("name", "a")
                .put("namespace", "shop")
                .put("uid", "own");
        return object;
    }
}
