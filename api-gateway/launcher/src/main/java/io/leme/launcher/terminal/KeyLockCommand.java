package io.leme.launcher.terminal;

import io.leme.client.concurrency.DistributedLock;
import io.leme.client.concurrency.LockHold;
import io.leme.client.concurrency.Session;
import io.leme.client.kv.ByteSequence;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.common.process.StopSignals;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.key.EscapedBytes;
import io.leme.launcher.terminal.key.SelectedKeys;
import io.leme.launcher.terminal.text.Terminal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// `leme kv lock NAME [COMMAND...]`. It shares a lock with `etcdctl lock` of the same name.
final class KeyLockCommand extends KeyWriteCommand {
    /// For the command to end and the lease to be revoked, after a signal.
    private static final long RELEASE_SECONDS = 15;

    private final long ttlSeconds = ttlSeconds();
    private final Optional<Duration> timeout =
            line.isGiven("--timeout") ? Optional.of(line.period("--timeout")) : Optional.empty();
    private final List<String> command = line.operands().stream().skip(1).toList();
    private int exitCode;

    KeyLockCommand(CommandLine line, Terminal terminal) {
        super(line, terminal);
        if (!ByteSequence.utf8(key.toUtf8()).equals(key)) {
            throw new UsageException("the name of a lock must be UTF-8");
        }
    }

    /// A signal interrupts this thread, which then ends the command before it releases the lock.
    @Override
    void run(SelectedKeys keys) throws InterruptedException {
        Thread holder = Thread.currentThread();
        var released = new CompletableFuture<Boolean>();
        StopSignals.onExit(
                "release",
                () -> {
                    holder.interrupt();
                    released.completeOnTimeout(false, RELEASE_SECONDS, TimeUnit.SECONDS).join();
                });
        try (Session session = Session.open(keys.client(), ttlSeconds)) {
            LockHold hold = acquire(session.lock(key.toUtf8()));
            if (command.isEmpty()) {
                print(EscapedBytes.key(hold.key()), document(hold.key(), hold.fencingToken()));
                terminal.out().flush();
                await(hold.lost());
                throw lost("");
            }
            runCommand(hold);
        } finally {
            released.complete(true);
        }
    }

    private LockHold acquire(DistributedLock lock) throws InterruptedException {
        if (timeout.isEmpty()) {
            return lock.acquire();
        }
        return lock.acquire(timeout.get())
                .orElseThrow(() ->
                        new TerminalFailure(
                                TerminalFailure.Kind.CONDITION_FAILED,
                                "another holds the lock '" + EscapedBytes.key(key) + "'",
                                ""));
    }

    private void runCommand(LockHold hold) throws InterruptedException {
        CompletableFuture<?> lost = hold.lost();
        var variables =
                Map.of(
                        "LEME_LOCK_KEY",
                        EscapedBytes.key(hold.key()),
                        "LEME_LOCK_TOKEN",
                        Long.toString(hold.fencingToken()));
        try (var child = ChildProcess.start(command, variables, terminal)) {
            await(CompletableFuture.anyOf(child.process().onExit(), lost));
            if (lost.isDone()) {
                throw lost("The command may not have finished.");
            }
            exitCode = child.process().exitValue();
        }
    }

    private static void await(CompletableFuture<?> event) throws InterruptedException {
        var ended = new CountDownLatch(1);
        var _ = event.whenComplete((_, _) -> ended.countDown());
        ended.await();
    }

    private TerminalFailure lost(String advice) {
        return new TerminalFailure(
                TerminalFailure.Kind.LOCK_LOST,
                "the lock '" + EscapedBytes.key(key) + "' was lost",
                advice);
    }

    @Override
    int exitCode() {
        return exitCode;
    }
}
