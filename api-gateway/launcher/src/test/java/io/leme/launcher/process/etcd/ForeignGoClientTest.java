package io.leme.launcher.process.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Programs;
import io.leme.store.conformance.process.Tool;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// etcd's Go client and its package `concurrency` against the gateway of `leme up`, with a service
/// account's token as the password. `.ci/build-go-programs etcd` builds the program from
/// `src/test/go`, where each scenario is described.
@Tag("process")
class ForeignGoClientTest {
    private static final String PROGRAM = "etcd-scenarios";

    @TempDir static Path data;
    @AutoClose private static NamespaceOfATeam team;

    @BeforeAll
    static void start() throws Exception {
        Programs.require(PROGRAM);
        team = new NamespaceOfATeam(data);
    }

    @Test
    void aSessionIsKeptAliveUntilItsLeaseIsRevoked() {
        assertThat(play("session")).isEqualTo("keys after the time to live: 1\nkeys at the end: 0");
    }

    @Test
    void aMutexLosesNoIncrement() throws Exception {
        assertThat(play("mutex")).isEqualTo("mutex: Locked by another session\ncounter: 40");
        assertThat(team.read(NamespaceOfATeam.NAME, "guarded").body()).isEqualTo("40");
    }

    @Test
    void anObserverSeesEachLeaderAndWhatItProclaims() {
        assertThat(play("election").lines()).containsExactly("a1", "a2", "b", "leader: b");
    }

    @Test
    void transactionalMemoryLosesNoTransfer() {
        assertThat(play("stm")).isEqualTo("from: -40\nto: 40");
    }

    @Test
    void aClientThatSynchronizesItsEndpointsStaysWithTheGateway() {
        String otherName = team.gatewayUrl().replace("localhost", "127.0.0.1");

        assertThat(play("sync", otherName)).isEqualTo("[%s]\nsynced: 1", team.gatewayUrl());
    }

    private static String play(String scenario) {
        return play(scenario, team.gatewayUrl());
    }

    private static String play(String scenario, String url) {
        return Tool.run(PROGRAM, scenario, url, team.pki("ca.crt").toString(), team.token())
                .orFail();
    }
}
