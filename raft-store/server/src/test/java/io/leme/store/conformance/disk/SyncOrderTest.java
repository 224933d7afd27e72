package io.leme.store.conformance.disk;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.fixtures.Eventually;
import io.leme.fixtures.Programs;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reads the system calls of a member from its first start to a purge of its log. ext4 and XFS sync
/// the directory entry of a new file with the file, so a power cut does not show all that POSIX
/// leaves open.
@Tag("process")
class SyncOrderTest {
    private static final String TRACED =
            "trace=/^(mkdir|rename|unlink|symlink),openat,fsync,fdatasync";

    /// Name, arguments. The path that matters is the last one in quotes or, for a descriptor, in
    /// angle brackets.
    private static final Pattern LINE = Pattern.compile("\\d+ +(\\w+)\\((.*)\\) += \\d+.*");

    private static final Pattern PATH = Pattern.compile(".*[\"<](/[^\">]*)[\">].*");

    /// The files on which answers rely. RocksDB syncs the directory of its own.
    private static final Pattern RELIED_ON =
            Pattern.compile(
                    "log_.*|raft-meta(\\.conf)?|identity|member\\.properties|current|state|raft"
                            + "|[0-9a-f-]{36}|data|parent");

    private record Call(String name, Path path) {
        boolean isSync() {
            return name.endsWith("sync");
        }

        String file() {
            return String.valueOf(path.getFileName());
        }
    }

    @Test
    void aDirectoryIsSyncedBetweenAChangeInItAndTheNextAcknowledgedEntry(@TempDir Path directory)
            throws IOException {
        Programs.require("strace");
        Path trace = directory.resolve("trace");
        Path data = directory.toRealPath().resolve("parent/data");
        writeUntilPurged(data, trace);

        List<Call> calls = calls(trace, directory.toRealPath());
        List<String> checked = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            Call change = calls.get(i);
            if (!change.isSync() && RELIED_ON.matcher(change.file()).matches()) {
                assertThat(untilNextEntry(calls.subList(i + 1, calls.size()), change))
                        .as("calls after %s", change)
                        .contains(new Call("fsync", change.path().getParent()));
                checked.add(change.name() + " " + change.file().replaceAll("\\d+", "N"));
            }
        }
        assertThat(checked)
                .contains(
                        "mkdir parent",
                        "mkdir current",
                        "rename member.properties",
                        "rename raft-meta",
                        "rename raft-meta.conf",
                        "open log_inprogress_N",
                        "rename log_N-N",
                        "unlink log_N-N");
    }

    /// The first sync of a new segment is that of its header.
    private static List<Call> untilNextEntry(List<Call> calls, Call change) {
        int headers = change.name().equals("open") ? 1 : 0;
        for (int i = 0; i < calls.size(); i++) {
            Call call = calls.get(i);
            if (call.isSync() && call.file().startsWith("log_") && headers-- == 0) {
                return calls.subList(0, i);
            }
        }
        return calls;
    }

    private static void writeUntilPurged(Path data, Path trace) throws IOException {
        var plan =
                ClusterPlan.of(Program.LEME, 1)
                        .withFlags("--snapshot-count=10", "--snapshot-catchup-entries=0");
        var put =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("key"))
                        .setValue(ByteString.copyFrom(new byte[1 << 20]))
                        .build();
        try (Cluster cluster = Cluster.prepare(plan, "sync-order")) {
            Member member = cluster.member(0);
            member.setDirectory(data);
            // -D makes the member the child of this process, and -z prints calls when they end.
            member.startUnder(
                    List.of("strace", "-Dfyz", "--seccomp-bpf", "-e", TRACED, "-o" + trace));
            member.awaitReady();
            Eventually.eventually(
                    Duration.ofMinutes(2),
                    "the first segment is purged",
                    () -> {
                        member.client().call(KVGrpc.getPutMethod(), put).orFail();
                        return !hasFirstSegment(trace);
                    });
            member.client().call(KVGrpc.getPutMethod(), put).orFail();
        }
    }

    private static boolean hasFirstSegment(Path trace) {
        try (Stream<String> lines = Files.lines(trace)) {
            return lines.noneMatch(line -> line.contains("unlink") && line.contains("/log_0-"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The successful calls that change or sync something below `root`.
    private static List<Call> calls(Path trace, Path root) throws IOException {
        List<Call> calls = new ArrayList<>();
        for (String line : Files.readAllLines(trace)) {
            Matcher call = LINE.matcher(line);
            Matcher path = PATH.matcher(call.matches() ? call.group(2) : "");
            if (path.matches() && Path.of(path.group(1)).startsWith(root)) {
                String name = call.group(1).replaceFirst("at2?$", "");
                if (!name.equals("open") || line.contains("O_CREAT")) {
                    calls.add(new Call(name, Path.of(path.group(1)).normalize()));
                }
            }
        }
        return calls;
    }
}
