package io.leme.store.conformance.follow;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// A running source, and a member that is yet to follow it.
abstract class TwoSites {
    static final String FORWARD = "--follow-forward-writes";

    @TempDir Path folder;
    Site source;
    Site follower;

    @BeforeEach
    void startSource() throws Exception {
        source = new Site(folder.resolve("source"), System.getProperty(Site.ETCD, "")).start();
        follower = new Site(folder.resolve("follower"), "");
    }

    @AfterEach
    void stop() throws InterruptedException {
        try (var _ = source) {
            follower.close();
        }
    }

    void follow(String... flags) throws Exception {
        follower.start(
                Stream.concat(Stream.of("--follow=" + source.url), Stream.of(flags))
                        .toArray(String[]::new));
    }

    void awaitEqualKeys() {
        assertEventually(() -> assertThat(follower.keys()).isEqualTo(source.keys()));
    }
}
