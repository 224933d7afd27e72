package io.leme.store.conformance.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Eventually;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.MemberAddress;
import io.leme.testbed.cluster.ServerProcess;
import io.leme.testbed.fault.AppliedFault;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.StatusRequest;
import io.leme.wire.rpc.StatusResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A member of a [Cluster] and a client of it, with methods that fail the test if the process is
/// not as expected. Signals and starts come from one thread at a time; `client` may be used by
/// many.
public final class Member {
    private static final Duration ONE_TRY = Duration.ofSeconds(20);

    /// A leader is replaced after three times the usual silence: on a busy machine a process may
    /// have to wait for a processor that long. Tests that are about this timer name their own.
    private static final List<String> UNHURRIED =
            List.of("--heartbeat-interval=200", "--election-timeout=3000");

    private final LocalMember local;
    private final ClusterPlan plan;
    private final List<String> flags = new ArrayList<>(UNHURRIED);
    private final List<String> virtualMachine = new ArrayList<>();
    private List<MemberAddress> founders;
    private Path directory;
    private volatile WireClient client;

    Member(LocalMember local, ClusterPlan plan, List<MemberAddress> founders) {
        this.local = local;
        this.plan = plan;
        this.founders = founders;
        this.directory = local.dataDirectory();
        this.client = new WireClient(address(), plan.transport());
        flags.addAll(plan.transport().serverFlags());
        flags.addAll(plan.flags());
    }

    /// Adds flags to all later starts. They override earlier ones.
    public void addFlags(String... more) {
        flags.addAll(List.of(more));
    }

    public void addJavaOptions(List<String> options) {
        virtualMachine.addAll(options);
    }

    public void setDirectory(Path other) {
        directory = other;
    }

    void setFounders(List<MemberAddress> all) {
        founders = all;
    }

    public void start() {
        startWith();
    }

    /// Starts it with more flags, for this one time.
    public void startWith(String... more) {
        start(List.of(), List.of(more));
    }

    /// Starts it through a program that replaces itself by the command that follows its words.
    public void startUnder(List<String> words) {
        start(words, List.of());
    }

    private void start(List<String> wrapper, List<String> more) {
        assertThat(isAlive()).as("%s runs already", this).isFalse();
        var last = Stream.of(List.of(identityAfter()), flags, more).flatMap(List::stream).toList();
        local.setProgram(plan.program().server(wrapper, virtualMachine).withLastFlags(last));
        unchecked(local::start);
        client.close();
        client = new WireClient(address(), plan.transport());
    }

    /// Waits until the member answers a linearizable read; fails with its log when it ends first.
    public void awaitReady() {
        unchecked(local::awaitReady);
    }

    public boolean isAlive() {
        return local.isAlive();
    }

    /// Fails if the process has ended by itself.
    public void kill() {
        running().kill();
    }

    /// Ends the process, which may be ending by itself.
    public void killIfRunning() {
        local.kill();
    }

    public void pause() {
        unchecked(running()::pause);
    }

    public void resume() {
        unchecked(running()::resume);
    }

    /// Asks the process to end; returns at once.
    public void terminate() {
        running().requestStop();
    }

    /// Waits for the end of the process and returns its exit code.
    public int awaitEnd(Duration bound) {
        Process last = process().process();
        return Eventually.poll(
                bound,
                () -> this + " ends:\n" + logTail(),
                () -> last.isAlive() ? Optional.empty() : Optional.of(last.exitValue()));
    }

    /// The client of this member; another one after each start.
    public WireClient client() {
        return client;
    }

    /// What the member says of itself.
    public CallOutcome<StatusResponse> status() {
        return client.call(
                MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), ONE_TRY);
    }

    /// Whether the member answers and takes itself for the leader.
    public boolean leads() {
        return status() instanceof CallOutcome.Answered<StatusResponse>(StatusResponse status)
                && status.getLeader() != 0
                && status.getLeader() == status.getHeader().getMemberId();
    }

    public String name() {
        return local.name();
    }

    /// Its data directory.
    public Path directory() {
        return directory;
    }

    public Transport transport() {
        return plan.transport();
    }

    /// Its client address.
    public InetSocketAddress address() {
        int port = local.address().clientUrl().getPort();
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /// Its client address as `host:port`.
    public String endpoint() {
        return local.address().clientUrl().getAuthority();
    }

    public URI peerUrl() {
        return local.address().peerUrl();
    }

    /// Some words, and then the flags that name the member and its cluster.
    public String[] identityAfter(String... words) {
        List<String> identity = local.address().identityFlags(founders, directory);
        return Stream.concat(Stream.of(words), identity.stream()).toArray(String[]::new);
    }

    /// The process of the latest start.
    public ServerProcess process() {
        return local.process();
    }

    /// All lines it ever wrote, over all its processes.
    public List<String> log() {
        return local.pid() < 0 ? List.of() : process().logText().lines().toList();
    }

    public String logTail() {
        return local.pid() < 0 ? "" : process().logTail();
    }

    private ServerProcess running() {
        if (!isAlive()) {
            throw new AssertionError(this + " does not run:\n" + logTail());
        }
        return process();
    }

    private static void unchecked(AppliedFault.Step step) {
        try {
            step.run();
        } catch (IOException | InterruptedException failure) {
            throw new AssertionError(failure);
        }
    }

    @Override
    public String toString() {
        return name();
    }
}
