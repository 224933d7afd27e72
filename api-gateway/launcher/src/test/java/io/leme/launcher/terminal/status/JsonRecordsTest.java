package io.leme.launcher.terminal.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.leme.gateway.history.store.StoreHealth;
import io.leme.gateway.history.store.StoreHealth.ArchiveFigures;
import io.leme.gateway.history.store.StoreHealth.BrokenLink;
import io.leme.gateway.history.store.StoreHealth.DiskFigures;
import io.leme.gateway.history.store.StoreHealth.Expiry;
import io.leme.gateway.history.store.StoreHealth.MemberFigures;
import io.leme.gateway.history.store.StoreHealth.MemberHealth;
import io.leme.gateway.history.store.StoreHealth.RaftRole;
import io.leme.gateway.history.store.StoreHealth.RaisedAlarm;
import io.leme.gateway.history.store.StoreHealth.SourceLag;
import io.leme.launcher.terminal.api.TerminalFailure;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JsonRecordsTest {
    private final JsonMapper json = new JsonMapper();

    @Test
    void readsAllThatAGatewayWrites() {
        var figures =
                new MemberFigures(
                        true,
                        3,
                        1L << 40,
                        new DiskFigures(9, 0.002, true),
                        new ArchiveFigures(7, 1.5, true),
                        new Expiry("ca.crt", 99),
                        "0.5.0",
                        List.of(new BrokenLink("a", "b")));
        var members =
                List.of(
                        new MemberHealth("a", "one", RaftRole.LEADER, "https://one", figures, ""),
                        new MemberHealth("b", "two", RaftRole.LEARNER, "", null, "it is down"));
        var store =
                new StoreHealth(
                        "main",
                        members,
                        true,
                        12,
                        List.of(new RaisedAlarm("NOSPACE", "a")),
                        new SourceLag(List.of("https://source"), 0.5, ""),
                        List.of("an error"));

        assertThat(JsonRecords.list(json.valueToTree(List.of(store)), StoreHealth.class))
                .containsExactly(store);
    }

    @Test
    void acceptsTheFieldsOfOtherReleases() throws Exception {
        JsonNode report = json.readTree("[{\"sizeBytes\": 5, \"later\": {}}]");

        assertThat(JsonRecords.list(report, MemberFigures.class))
                .containsExactly(new MemberFigures(false, 0, 5, null, null, null, null, null));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{}", "[null]", "[{}]", "[7]", "[{\"members\": [{\"role\": \"king\"}]}]"})
    void refusesAnotherForm(String text) throws Exception {
        JsonNode report = json.readTree(text);

        assertThatThrownBy(() -> JsonRecords.list(report, StoreHealth.class))
                .isInstanceOf(TerminalFailure.class)
                .hasMessageContaining("unknown form");
    }
}
