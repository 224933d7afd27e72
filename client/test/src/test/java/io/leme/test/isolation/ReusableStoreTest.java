package io.leme.test.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.LemeClient;
import io.leme.client.kv.ByteSequence;
import io.leme.test.BuiltLeme;
import io.leme.test.EnableLeme;
import io.leme.test.Leme;
import io.leme.test.fault.JupiterRun;
import io.leme.testbed.cluster.ServerPorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

@Tag("process")
class ReusableStoreTest {
    private static final ByteSequence KEY = ByteSequence.utf8("a");
    private static final List<String> ENDPOINTS = new ArrayList<>();

    @Test
    void aStoreHasNothingOfTheTestBefore() {
        BuiltLeme.install();

        JupiterRun.assertPassInTurn(Untidy.class);

        assertThat(ENDPOINTS.get(1)).as("emptied, and not replaced").isEqualTo(ENDPOINTS.get(0));
    }

    @EnableLeme
    @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
    static class Untidy {
        LemeClient client;

        @BeforeEach
        void findsNothing(Leme leme) {
            ENDPOINTS.add(leme.endpoints());
            assertThat(client.auth().enabled()).isFalse();
            assertThat(client.auth().users()).isEmpty();
            assertThat(client.auth().roles()).isEmpty();
            assertThat(client.leases().leases()).isEmpty();
            assertThat(client.cluster().alarms()).isEmpty();
            assertThat(client.maintenance().members(false)).hasSize(1);
            assertThat(client.kv().get(KEY).first()).isEmpty();
        }

        @Test
        @Order(1)
        void fillsIt() {
            client.kv().put(KEY, KEY);
            client.leases().grant(600);
            addRoot();
        }

        private void addRoot() {
            client.auth().addUser("root", "secret");
            client.auth().addRole("root");
            client.auth().grantRole("root", "root");
        }

        @Test
        void enablesAuthentication() {
            addRoot();
            client.auth().enable();
        }

        @Test
        void raisesAnAlarm(Leme leme) throws Exception {
            String member = Long.toUnsignedString(client.maintenance().members(false).get(0).id());
            String alarm =
                    "{\"action\":\"ACTIVATE\",\"alarm\":\"NOSPACE\",\"memberID\":\"%s\"}"
                            .formatted(member);
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create(leme.endpoints() + "/v3/maintenance/alarm"))
                            .POST(HttpRequest.BodyPublishers.ofString(alarm))
                            .build();

            HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.discarding());

            assertThat(client.cluster().alarms()).hasSize(1);
        }

        @Test
        void addsAMember() {
            client.cluster().add(List.of("http://127.0.0.1:" + ServerPorts.next()), true);
        }

        @Test
        @Order(Integer.MAX_VALUE)
        void comesLast() {}
    }
}
