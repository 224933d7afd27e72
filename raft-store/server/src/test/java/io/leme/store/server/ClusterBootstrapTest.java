package io.leme.store.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.leme.store.config.MemberDirectory;
import io.leme.testbed.cluster.ServerPorts;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class ClusterBootstrapTest {
    @Test
    void aRestartWarnsOnlyOfOtherMembersThatItsClusterLacks(@TempDir Path directory) {
        var logger = (Logger) LoggerFactory.getLogger(ClusterBootstrap.class);
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        logger.addAppender(log);
        try (var first = new InProcessMember(directory, "a");
                var moved = new InProcessMember(directory, "a")) {
            MemberDirectory.claim(first.settings()).close();
            String itself = "--initial-cluster=a=" + moved.peerUrl;
            String other = "http://127.0.0.1:" + ServerPorts.next();

            var _ = ClusterBootstrap.resolve(moved.settings(itself));
            var _ = ClusterBootstrap.resolve(moved.settings(itself + ",b=" + other));
            var _ =
                    ClusterBootstrap.resolve(
                            moved.settings(
                                    itself + ",b=" + other,
                                    "--odd-voters",
                                    "--initial-cluster-state=existing"));

            assertThat(log.list)
                    .filteredOn(event -> event.getLevel().equals(Level.WARN))
                    .singleElement()
                    .asString()
                    .contains("--initial-cluster is ignored", other);
        } finally {
            logger.detachAppender(log);
        }
    }
}
