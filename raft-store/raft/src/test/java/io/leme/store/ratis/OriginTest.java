package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.eventually;
import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.leme.store.ratis.replication.RaftCallFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// Member 3 was restored from a backup that the others don't have.
@Tag("cluster")
class OriginTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger(RaftCallFilter.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private Cluster cluster;

    @BeforeEach
    void prepare(@TempDir Path directory) throws IOException {
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        logger.addAppender(log);
        cluster = Cluster.unstarted(directory, 3);
        restore(3, "origin 333");
    }

    @AfterEach
    void close() {
        logger.detachAppender(log);
        cluster.close();
    }

    @Test
    void itFormsNoClusterWithAnotherRestoredMemberWhichAnEmptyOneThenFollows() throws IOException {
        restore(1, "origin 1");
        cluster.start(1);
        cluster.start(3);
        cluster.passTimeUntil("a candidate is refused", this::hasRefused);
        assertThat(List.of(1, 3)).noneMatch(member -> cluster.node(member).leads());

        cluster.stop(3);
        cluster.start(2);
        get(cluster.leader().submit("line"));

        eventually(
                "the empty member is filled",
                () -> cluster.node(2).state().lines().equals(List.of("origin 1", "line")));
    }

    @Test
    void itDoesNotFollowMembersThatHaveBegunEmpty() {
        cluster.start(1);
        cluster.start(2);
        get(cluster.leader().submit("first"));
        get(cluster.leader().submit("second"));

        cluster.start(3);

        eventually("the leader is refused", this::hasRefused);
        assertThat(cluster.node(3).log().leadership().leader()).isEmpty();
        assertThat(cluster.node(3).state().lines()).containsExactly("origin 333");
    }

    private boolean hasRefused() {
        return log.list.stream()
                .anyMatch(event -> event.getFormattedMessage().contains("(origin 14d)"));
    }

    private void restore(int member, String line) throws IOException {
        RatisNode.createEmpty(cluster.settings(member));
        Files.write(cluster.directory(member).resolveSibling("lines"), List.of("1 1", line));
    }
}
