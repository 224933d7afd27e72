package io.leme.gateway.history.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.maintenance.FollowProgress;
import io.leme.client.maintenance.MemberStatus;
import io.leme.gateway.history.store.StoreHealth.DiskFigures;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemberAnswerTest {
    @ParameterizedTest
    @CsvSource({"1e11, 9e8, true", "1e11, 2e9, false", "1e9, 9e7, true", "1e9, 2e8, false"})
    void aDiskThatOtherFilesFillIsLowOnSpace(String total, String free, boolean low) {
        var status =
                new MemberStatus(
                        new MemberStatus.Identity(1, 1, 1),
                        "",
                        new MemberStatus.Size(1000, 1000),
                        new MemberStatus.RaftPosition(1, 1, 1, 1),
                        false,
                        List.of());
        var metrics =
                new MetricsPage(
                        "\netcd_server_quota_backend_bytes %s\nleme_store_disk_available_bytes %s\n"
                                .formatted(total, free));

        var answer = new MemberAnswer("", status, List.of(), FollowProgress.NONE, metrics);

        assertThat(answer.figures(1).disk()).extracting(DiskFigures::lowOnSpace).isEqualTo(low);
    }
}
