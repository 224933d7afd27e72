package io.leme.gateway.storage.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.config.Endpoint;
import io.leme.client.maintenance.EndpointHealth;
import io.leme.client.maintenance.HistoryHash;
import io.leme.client.maintenance.Maintenance;
import io.leme.client.maintenance.Member;
import io.leme.client.maintenance.MemberStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgressSupportTest {
    @Test
    void aMemberThatDoesNotAnswerHoldsUpNobody() {
        var silent = new SilentMember(new CompletableFuture<>());
        var progress = new ProgressSupport(silent, () -> 0, Duration.ofMillis(1));

        assertThat(progress.isReliable()).isFalse();
        assertThat(silent.status()).isNotDone();
    }

    @ParameterizedTest
    @CsvSource({"3.7.5,true", "3.5.21,false"})
    void aLostMemberMattersOnlyIfItMayHaveAnOldVersion(String version, boolean reliable) {
        var status =
                new MemberStatus(
                        new MemberStatus.Identity(1, 1, 1),
                        version,
                        new MemberStatus.Size(0, 0),
                        new MemberStatus.RaftPosition(1, 1, 1, 1),
                        false,
                        List.of());
        var members = new SilentMember(CompletableFuture.completedFuture(status));

        assertThat(new ProgressSupport(members, () -> 0, Duration.ZERO).isReliable())
                .isEqualTo(reliable);
    }

    /// Two members, of which the second never answers.
    private record SilentMember(CompletableFuture<MemberStatus> status) implements Maintenance {
        @Override
        public List<Endpoint> endpoints() {
            return List.of(
                    Endpoint.parse("http://127.0.0.1:1"), Endpoint.parse("http://127.0.0.1:2"));
        }

        @Override
        public CompletableFuture<MemberStatus> statusAsync(Endpoint endpoint) {
            return endpoint.port() == 1 ? status : new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<EndpointHealth> healthAsync(Endpoint endpoint) {
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<HistoryHash> hashAsync(Endpoint endpoint, long revision) {
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<List<Member>> membersAsync(boolean linearizable) {
            return new CompletableFuture<>();
        }
    }

    @Test
    void onlyVersionsThatAlwaysReportProgressInOrderAreTrusted() {
        for (String sound : List.of("3.4.31", "3.5.13", "3.5.21", "3.6.0", "4.0.0-rc.1")) {
            assertThat(ProgressSupport.isReliableVersion(sound)).as(sound).isTrue();
        }
        for (String unsound :
                List.of(
                        "3.3.27", "3.4.25", "3.4.30", "3.5.0", "3.5.8", "3.5.12", "3.5", "",
                        "next")) {
            assertThat(ProgressSupport.isReliableVersion(unsound)).as(unsound).isFalse();
        }
    }
}
