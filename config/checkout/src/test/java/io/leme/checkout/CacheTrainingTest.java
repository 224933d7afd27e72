package io.leme.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.SourceTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheTrainingTest {
    /// Each server and its child keep the pipe open while they run. The first writes its cache when
    /// it is told to stop, and the load ends when all three run.
    private static final String LAUNCHER =
            """
            #!/bin/sh
            case "$1 $2" in
              'store --name')
                exec 3>../pipe
                sleep 600 &
                trap 'kill $!; echo cache >recorded.aot; exit' TERM
                echo "$3" >&3
                touch "$3.runs"
                echo 'ready to serve client requests'
                wait
                echo 'outlived its child' >&3 ;;
              'bench train')
                until [ -e m1.runs ] && [ -e m2.runs ]; do sleep 0.1; done ;;
            esac
            """;

    @Test
    void closeEndsTheOtherServersWithTheirChildrenAndDeletesTheirFiles(@TempDir Path folder)
            throws Exception {
        var checkout = new Checkout(SourceTree.ROOT);
        Path script = Files.writeString(folder.resolve("leme"), LAUNCHER);
        assertThat(script.toFile().setExecutable(true)).isTrue();
        Path pipe = folder.resolve("pipe");
        assertThat(checkout.process("mkfifo", pipe).start().waitFor()).isZero();
        var written = new FutureTask<>(() -> Files.readAllLines(pipe));
        Thread.ofPlatform().daemon().start(written);
        Path directory = folder.resolve("training");

        try (var training = new CacheTraining(checkout, script, "raft-store", directory)) {
            assertThat(training.run()).isTrue();
            training.saveCache(folder.resolve("saved.aot"));
            assertThat(written).isNotDone();
        }

        assertThat(written.get()).containsExactlyInAnyOrder("m0", "m1", "m2");
        assertThat(directory).doesNotExist();
        assertThat(folder.resolve("saved.aot")).hasContent("cache");
    }
}
