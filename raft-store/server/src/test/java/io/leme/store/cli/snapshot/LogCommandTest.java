package io.leme.store.cli.snapshot;

import static io.leme.store.StoreCalls.putRequest;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.leme.common.cli.StoreCommands;
import io.leme.store.RunningStore;
import io.leme.wire.rpc.KVGrpc;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("server")
class LogCommandTest {
    @TempDir Path directory;

    private record Printed(int exitCode, String output, String errors) {}

    @Test
    void theLogOfAMemberThatRunsIsPrinted() throws Exception {
        try (RunningStore store = RunningStore.start(directory, "http")) {
            ManagedChannel channel = store.inProcessChannel("test");
            var put = putRequest("k", "");
            var _ = KVGrpc.newBlockingStub(channel).put(put);
            String member = directory.resolve("member").toString();

            Printed all = run(member);
            Printed one = run(member, "-w", "json", "--first-index=1", "--last-index=1");

            assertThat(all.exitCode()).as(all.errors()).isZero();
            assertThat(all.output())
                    .startsWith(
                            "index\tterm\tproposer\tcommand\n0\t1\t-\tconfiguration { voters: [")
                    .contains(
                            "\tmember_publish { ID: ",
                            "\tput { key: \"k\" } stamp { time: \"2",
                            " store_user: \"test\" }\n");
            assertThat(one.output()).startsWith("{\"index\":1,\"term\":1,").hasLineCount(1);
        }
    }

    @Test
    void aDirectoryWithoutALogIsAnErrorAndStaysEmpty() {
        assertThat(run(directory.toString()))
                .isEqualTo(
                        new Printed(
                                1,
                                "",
                                "leme snapshot log: there is no log in "
                                        + directory.resolve("raft")));
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aRangeThatEndsBeforeItBeginsIsRefused() {
        assertThat(run(directory.toString(), "--first-index=2", "--last-index=1").exitCode())
                .isEqualTo(2);
    }

    private static Printed run(String... arguments) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        var output = new ByteArrayOutputStream();
        var errors = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, UTF_8));
        System.setErr(new PrintStream(errors, true, UTF_8));
        try {
            int exitCode =
                    SnapshotCommands.run(
                            StoreCommands.SNAPSHOT,
                            Stream.concat(Stream.of("log"), Stream.of(arguments)).toList());
            return new Printed(exitCode, output.toString(UTF_8), errors.toString(UTF_8).strip());
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }
}
