package io.leme.store.ratis.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.Voter.History;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.config.RatisSettings.Member;
import io.leme.store.ratis.config.RatisSettings.Timing;
import io.leme.store.ratis.config.RatisSettingsFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryMarkerTest {
    @TempDir Path directory;

    @Test
    void aMemberThatIsAloneOrHasAStateNeedsNoCheck() throws IOException {
        assertThat(HistoryMarker.open(settings(1, false), LogPosition.NONE).history())
                .isEqualTo(History.INTACT);
        assertThat(HistoryMarker.open(settings(3, false), new LogPosition(1, 5)).history())
                .isEqualTo(History.INTACT);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void theLogOfAnOlderReleaseIsIntact() throws IOException {
        Files.createDirectories(settings(3, false).segments());

        assertThat(open().history()).isEqualTo(History.INTACT);
    }

    @Test
    void aJoiningMemberIsCheckedAlsoIfItKnowsOnlyItself() throws IOException {
        assertThat(HistoryMarker.open(settings(1, true), LogPosition.NONE).history())
                .isEqualTo(History.UNKNOWN);
    }

    @Test
    void eachStepOutlastsARestartAndNoneIsSkipped() throws IOException {
        open().change(History.LOST, History.INTACT);
        Files.createDirectories(settings(3, false).segments());
        assertThat(open().history()).isEqualTo(History.UNKNOWN);

        open().change(History.UNKNOWN, History.LOST);
        open().change(History.UNKNOWN, History.INTACT);
        assertThat(open().history()).isEqualTo(History.LOST);

        open().change(History.LOST, History.INTACT);
        assertThat(open().history()).isEqualTo(History.INTACT);
    }

    private HistoryMarker open() throws IOException {
        return HistoryMarker.open(settings(3, false), LogPosition.NONE);
    }

    private RatisSettings settings(int members, boolean joining) {
        var address = new Address("127.0.0.1", 1);
        List<Member> all =
                LongStream.range(0, members).mapToObj(id -> new Member(id, address)).toList();
        return new RatisSettingsFixture(
                        directory, 0, 7, all, address, new Timing(100, 1000), Optional.empty())
                .settings(joining);
    }
}
