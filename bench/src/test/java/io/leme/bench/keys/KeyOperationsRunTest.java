package io.leme.bench.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.ShortLivedJvm;
import io.leme.bench.command.BenchCommands;
import io.leme.bench.keys.GapTable.Contender;
import io.leme.bench.keys.OperationCycle.KeyOperation;
import io.leme.common.cli.CommandLine;
import io.leme.fixtures.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyOperationsRunTest {
    @TempDir private Path directory;

    @Test
    @Tag("process")
    void timesEveryOperationThroughEveryApiOnAllServers() throws Exception {
        Programs.require("etcd");
        var words =
                List.of(
                        "keys",
                        "--keys=150",
                        "--namespaces=3",
                        "--duration=100ms",
                        "--warm-up=100ms",
                        "--temp-dir=" + directory,
                        "--output-dir=" + directory,
                        "--java-opts=" + String.join(" ", ShortLivedJvm.options()));

        assertThat(
                        new KeyOperationsRun(CommandLine.parse(BenchCommands.BENCH, words).check())
                                .run())
                .isZero();

        assertThat(Files.readString(directory.resolve("keys.txt")))
                .contains(
                        "10 keys",
                        "150 keys",
                        "3 namespaces",
                        " of " + KeyOperation.values().length * 4 * 3 + " rows")
                .doesNotContain(" - ");
    }

    @Test
    void theWorstRatioOfMediansComesFirst() {
        var table = new GapTable();
        var get = new GapTable.Row(KeyOperation.GET, "gRPC", "few");
        var put = new GapTable.Row(KeyOperation.PUT, "REST", "few");
        LongStream.of(1000, 2000, 90_000)
                .forEach(nanos -> table.add(get, Contender.GATEWAYS, nanos));
        table.add(get, Contender.ETCD, 4000);
        table.add(put, Contender.GATEWAYS, 3000);
        table.add(put, Contender.ETCD, 2000);
        table.add(get, Contender.BARE_STORE, 1000);
        table.add(put, Contender.BARE_STORE, 1500);

        assertThat(table.text().lines().skip(1).map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        "put REST few 3.00 2.00 1.50 0.75 1",
                        "get gRPC few 2.00 4.00 0.50 0.25 3",
                        "Leme is slower in 1 of 2 rows, and its bare store in 0.");
    }
}
