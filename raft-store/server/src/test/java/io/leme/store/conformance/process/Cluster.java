package io.leme.store.conformance.process;

import io.leme.common.file.DurableFiles;
import io.leme.fixtures.BufferLeaks;
import io.leme.fixtures.Eventually;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.MemberAddress;
import io.leme.testbed.cluster.ServerProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// A [LocalCluster] as the conformance tests use it. Closing ends every process and removes the
/// data; the logs stay under `target/conformance`.
public final class Cluster implements AutoCloseable {
    private final Path directory = createDirectory();
    private final LocalCluster local;
    private final List<MemberAddress> addresses;
    private final List<Member> members;
    private final Thread shutdownHook = new Thread(this::killAll);

    private Cluster(ClusterPlan plan, String title) throws IOException, InterruptedException {
        ServerProgram program = plan.program().server(List.of(), List.of());
        local =
                LocalCluster.prepare(
                        program, plan.size(), directory, plan.transport().clientFiles());
        addresses = local.members().stream().map(LocalMember::address).toList();
        members = local.members().stream().map(each -> new Member(each, plan, addresses)).toList();
        Path logs = Path.of("target", "conformance", title).toAbsolutePath();
        DurableFiles.deleteTree(logs);
        Files.createDirectories(logs);
        for (LocalMember member : local.members()) {
            Files.createSymbolicLink(member.beside(".log"), logs.resolve(member.name() + ".log"));
        }
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    /// Members with their directories and ports, none of them started.
    ///
    /// @param title names the logs; unique per test
    public static Cluster prepare(ClusterPlan plan, String title) {
        if (plan.program() == Program.LEME) {
            AotTraining.CACHE.plan(plan.size());
        }
        try {
            return new Cluster(plan, plan.program().name().toLowerCase(Locale.ROOT) + "-" + title);
        } catch (IOException | InterruptedException failure) {
            throw new AssertionError(failure);
        }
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
        return members;
    }

    /// One member by its place.
    public Member member(int index) {
        return members.get(index);
    }

    /// Makes a member know only itself and those before it: the first founds a cluster, and the
    /// others join it.
    public Member newcomer(int index) {
        Member member = member(index);
        member.setFounders(addresses.subList(0, index + 1));
        member.addFlags("--initial-cluster-state=" + (index == 0 ? "new" : "existing"));
        return member;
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
        killAll();
        members.forEach(member -> member.client().close());
        local.close();
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException shutdown) {
            // The hook runs already.
        }
        try {
            assertNoLeaks();
        } finally {
            DurableFiles.deleteTree(directory);
        }
    }

    private void killAll() {
        members.forEach(Member::killIfRunning);
    }

    void assertNoLeaks() {
        members.forEach(member -> BufferLeaks.assertNoneIn(String.join("\n", member.log())));
    }
}
