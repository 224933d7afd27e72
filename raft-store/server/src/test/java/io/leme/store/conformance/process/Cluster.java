package io.leme.store.conformance.process;

import io.leme.common.file.DurableFiles;
import io.leme.fixtures.BufferLeaks;
import io.leme.fixtures.Eventually;
import io.leme.testbed.cluster.MemberAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Members on loopback that know each other. Closing ends every process and removes the data; the
/// logs stay under `target/conformance`.
public final class Cluster implements AutoCloseable {
    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");

    private final Program program;
    private final Path directory;
    private final List<Member> members = new ArrayList<>();

    private Cluster(ClusterPlan plan, String title) {
        this.program = plan.program();
        this.directory = createDirectory();
        List<MemberAddress> all =
                NAMES.stream()
                        .limit(plan.size())
                        .map(name -> MemberAddress.free(name, plan.transport().scheme()))
                        .toList();
        for (MemberAddress each : all) {
            var settings =
                    new MemberSettings(
                            each,
                            all,
                            directory.resolve(each.name()),
                            logFile(title, each.name()),
                            plan.transport(),
                            List.of(),
                            plan.flags());
            members.add(new Member(program, settings));
        }
    }

    /// Members with their directories and ports, none of them started.
    ///
    /// @param title names the logs; unique per test
    public static Cluster prepare(ClusterPlan plan, String title) {
        if (plan.program() == Program.LEME) {
            AotTraining.CACHE.plan(plan.size());
        }
        return new Cluster(
                plan, plan.program().name().toLowerCase(java.util.Locale.ROOT) + "-" + title);
    }

    /// Starts all members and waits until each answers a linearizable read.
    public static Cluster start(ClusterPlan plan, String title) {
        Cluster cluster = prepare(plan, title);
        try {
            cluster.startAll();
            return cluster;
        } catch (RuntimeException | Error failure) {
            cluster.close();
            throw failure;
        }
    }

    /// Starts every member that does not run and waits until all are ready.
    public void startAll() {
        members.stream().filter(member -> !member.isAlive()).forEach(Member::start);
        members.forEach(Member::awaitReady);
    }

    /// Members in the order of their names.
    public List<Member> members() {
        return List.copyOf(members);
    }

    /// One member by its place.
    public Member member(int index) {
        return members.get(index);
    }

    /// The member of a place as one that knows itself and those before it: the first founds a
    /// cluster, the others come to it. Not started, and closed by whoever asked for it.
    public Member newcomer(int index) {
        var known =
                members.stream().limit(index + 1L).map(each -> each.settings().address()).toList();
        String state = "--initial-cluster-state=" + (index == 0 ? "new" : "existing");
        return new Member(
                program, member(index).settings().withFounders(known).withFlags(List.of(state)));
    }

    /// The member that leads, once one does.
    public Member awaitLeader() {
        return awaitLeaderAmong(members);
    }

    /// The member among some that leads, once one does.
    public Member awaitLeaderAmong(List<Member> some) {
        return Eventually.poll(
                () -> "a leader",
                () -> some.stream().filter(m -> m.isAlive() && m.leads()).findFirst());
    }

    /// All members but one.
    public List<Member> others(Member one) {
        return members.stream().filter(member -> member != one).toList();
    }

    /// Client addresses as the `--endpoints` flag wants them.
    public String endpoints() {
        return members.stream().map(Member::endpoint).collect(Collectors.joining(","));
    }

    private static Path logFile(String title, String name) {
        Path log = Path.of("target", "conformance", title, name + ".log").toAbsolutePath();
        try {
            Files.deleteIfExists(log);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return log;
    }

    private static Path createDirectory() {
        Path memory = Path.of("/dev/shm");
        try {
            if (Files.isWritable(memory)) {
                return Files.createTempDirectory(memory, "leme-conformance-");
            }
            return Files.createTempDirectory("leme-conformance-");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() {
        members.forEach(Member::close);
        DurableFiles.deleteTree(directory);
        assertNoLeaks();
    }

    void assertNoLeaks() {
        members.forEach(member -> BufferLeaks.assertNoneIn(String.join("\n", member.log())));
    }
}
