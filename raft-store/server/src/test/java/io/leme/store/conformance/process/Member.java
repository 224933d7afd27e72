package io.leme.store.conformance.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.fixtures.Eventually;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.testbed.cluster.LocalServer;
import io.leme.testbed.cluster.ServerProcess;
import io.leme.testbed.fault.AppliedFault;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.StatusRequest;
import io.leme.wire.rpc.StatusResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A member that a test starts with its own settings, and a client of it. Signals and starts come
/// from one thread at a time; `client` may be used by many.
public final class Member extends LocalServer implements AutoCloseable {
    private static final Duration READY = Duration.ofMinutes(5);
    private static final Duration ONE_TRY = Duration.ofSeconds(20);

    private final Program program;
    private final MemberSettings settings;
    private final Thread shutdownHook = new Thread(super::kill);
    private volatile List<String> wrapper = List.of();
    private volatile WireClient client;

    /// A member that is not started yet.
    public Member(Program program, MemberSettings settings) {
        super(Path.of(settings.log().toString().replaceFirst("\\.log$", "")));
        this.program = program;
        this.settings = settings;
        this.client = new WireClient(address(), settings.transport());
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    @Override
    public void start() {
        startUnder(List.of());
    }

    /// Starts it through a program that replaces itself by the command that follows its words.
    public void startUnder(List<String> words) {
        assertThat(isAlive()).as("%s runs already", this).isFalse();
        wrapper = words;
        unchecked(super::start);
        client.close();
        client = new WireClient(address(), settings.transport());
    }

    @Override
    protected List<String> command() throws IOException {
        Files.createDirectories(settings.log().getParent());
        var words = new ArrayList<>(List.of("env"));
        // Both programs read flags from the environment too; a test's flags are those it names.
        System.getenv().keySet().stream()
                .filter(name -> name.startsWith("ETCD") || name.startsWith("LEME_"))
                .forEach(name -> words.addAll(List.of("-u", name)));
        // RocksDB would start a shell to find out the second.
        words.addAll(List.of("MALLOC_ARENA_MAX=2", "ROCKSDB_MUSL_LIBC=" + UnpackedRocksDb.IS_MUSL));
        words.addAll(wrapper);
        words.addAll(settings.command(program));
        return words;
    }

    /// Waits until the member answers a linearizable read; fails with its log when it ends first.
    public void awaitReady() {
        var request = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("ready")).build();
        Eventually.poll(
                READY,
                () -> this + " is ready; its log ends:\n" + logTail(),
                () -> {
                    running();
                    var answer = client.call(KVGrpc.getRangeMethod(), request, ONE_TRY);
                    return Optional.of(answer).filter(CallOutcome::isAnswered);
                });
    }

    /// Fails if the process has ended by itself.
    @Override
    public void kill() {
        running().kill();
    }

    /// Ends the process, which may be ending by itself.
    public void killIfRunning() {
        super.kill();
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

    public MemberSettings settings() {
        return settings;
    }

    /// Its client address.
    public InetSocketAddress address() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), settings.clientPort());
    }

    /// Its client address as `host:port`.
    public String endpoint() {
        return "127.0.0.1:" + settings.clientPort();
    }

    /// All lines it ever wrote, over all its processes.
    public List<String> log() {
        try {
            return Files.exists(settings.log()) ? Files.readAllLines(settings.log()) : List.of();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public String logTail() {
        return pid() < 0 ? "" : process().logTail();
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
    public void close() {
        client.close();
        killIfRunning();
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException shutdown) {
            // The hook runs already.
        }
    }
}
