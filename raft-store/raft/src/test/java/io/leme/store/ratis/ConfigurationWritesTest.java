package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.ratis.config.RatisSettings.Retention;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("server")
class ConfigurationWritesTest {
    private static final int WRITERS = 4;
    private static final int WRITES = 50;

    @Test
    void configurationsThatAreSavedAtOnceStopNoMember(@TempDir Path directory) throws IOException {
        try (var cluster = Cluster.start(directory, 1, Retention.DEFAULT, Optional.empty());
                var threads = Executors.newFixedThreadPool(WRITERS)) {
            get(cluster.leader().submit("first"));
            RaftServer.Division division = cluster.leader().log().division();
            LogEntryProto first = division.getRaftLog().get(0);

            LongStream.range(0, WRITERS)
                    .mapToObj(index -> first.toBuilder().setIndex(index).build())
                    .map(entry -> CompletableFuture.runAsync(() -> save(division, entry), threads))
                    .toList()
                    .forEach(CompletableFuture::join);

            assertThat(cluster.leader().halts()).isEmpty();
        }
    }

    /// Repeats the two calls of Ratis, both for an applied entry and for an offered snapshot.
    private static void save(RaftServer.Division division, LogEntryProto entry) {
        for (int i = 0; i < WRITES; i++) {
            ((RaftStorageImpl) division.getRaftStorage()).writeRaftConfiguration(entry);
            division.getStateMachine()
                    .event()
                    .notifyConfigurationChanged(
                            entry.getTerm(), entry.getIndex(), entry.getConfigurationEntry());
        }
    }
}
