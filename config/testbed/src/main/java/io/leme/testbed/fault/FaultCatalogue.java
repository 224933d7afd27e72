package io.leme.testbed.fault;

import io.leme.testbed.cluster.DiskImage;
import io.leme.testbed.cluster.Link;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.LocalServer;
import io.leme.testbed.cluster.ProcFiles;
import io.leme.testbed.cluster.ServerProcess;
import io.leme.testbed.cluster.SystemCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The catalogue of faults. Each method begins one on the victim that it is given. Random campaigns
/// and the matrix differ only in how they choose victims and parameters.
public final class FaultCatalogue {
    /// A delay that outlasts every fault.
    public static final Duration HANG = Duration.ofHours(1);

    private static final String SYNCS = "fsync,fdatasync";

    /// RocksDB reads table files with this call, and sockets are not read with it.
    private static final String READS = "pread64";

    private static final Pattern NO_SPACE = Pattern.compile("(?i)\\b(no)?space\\b|\\bfull\\b");

    /// A member reads the offset of its clock once a second.
    private static final Duration CLOCK_DELAY = Duration.ofMillis(1500);

    /// A fault that lacks only its victim.
    public interface MemberFault {
        AppliedFault begin(LocalMember victim) throws IOException, InterruptedException;
    }

    private FaultCatalogue() {}

    public static AppliedFault kill(LocalServer victim) {
        victim.kill();
        return AppliedFault.of(victim, victim::start);
    }

    public static AppliedFault shutDown(LocalServer victim) {
        victim.process().requestStop();
        return AppliedFault.of(victim, victim.process()::close).followedBy(victim::start);
    }

    public static AppliedFault pause(LocalServer victim) throws IOException {
        victim.process().pause();
        return AppliedFault.of(victim, victim.process()::resume)
                .shownBy(() -> ProcFiles.read(victim.pid() + "/status").contains("T (stopped)"));
    }

    /// The clock jumps back at the end.
    public static AppliedFault shiftClock(LocalMember victim, Duration offset) throws IOException {
        victim.clock().shift(offset);
        String target = "%s by %+d s".formatted(victim, offset.toSeconds());
        return AppliedFault.of(target, () -> victim.clock().shift(Duration.ZERO))
                .lasting(CLOCK_DELAY);
    }

    public static AppliedFault cut(Object target, List<Link> links) {
        links.forEach(Link::cut);
        return AppliedFault.of(target, () -> links.forEach(Link::heal))
                .shownBy(() -> links.stream().anyMatch(Link::holdsBytes));
    }

    /// @param delays asked once for each link
    public static AppliedFault delay(Object target, List<Link> links, Supplier<Duration> delays) {
        links.forEach(link -> link.setExtraDelay(delays.get()));
        return AppliedFault.of(
                target, () -> links.forEach(link -> link.setExtraDelay(Duration.ZERO)));
    }

    /// Closes connections at the beginning and at the end.
    public static AppliedFault reset(Object target, Runnable closeConnections) {
        closeConnections.run();
        return AppliedFault.of(target, closeConnections::run);
    }

    public static AppliedFault delaySyncs(LocalServer victim, Duration delay)
            throws IOException, InterruptedException {
        return SyscallInjection.begin(victim, SYNCS, "delay_enter=" + delay.toMillis() + "ms");
    }

    public static AppliedFault hangReads(LocalServer victim)
            throws IOException, InterruptedException {
        return SyscallInjection.begin(victim, READS, "delay_enter=" + HANG.toMillis() + "ms");
    }

    /// The failed call syncs nothing.
    ///
    /// @param once whether only the first sync of each thread fails
    public static AppliedFault failSyncs(LocalServer victim, boolean once)
            throws IOException, InterruptedException {
        victim.allowExit();
        return SyscallInjection.begin(victim, SYNCS, "error=EIO" + (once ? ":when=1" : ""));
    }

    /// Another program takes all space but some bytes, and in the upkeep what the victim has freed.
    public static AppliedFault fillDisk(LocalMember victim, long leftBytes) throws IOException {
        int logged = victim.process().logText().length();
        DiskImage disk = victim.disk();
        victim.allowExit();
        disk.fill(leftBytes);
        return AppliedFault.of(victim, disk::free)
                .keptUpBy(() -> {
                    if (disk.freeBytes() > leftBytes + (1 << 20)) {
                        disk.fill(leftBytes);
                    }
                })
                .shownBy(() -> NO_SPACE.matcher(victim.process().logText()).find(logged));
    }

    /// Every write to a file fails, as on a full disk, which needs no disk of the victim's own.
    public static AppliedFault forbidGrowth(LocalServer victim) throws IOException {
        String process = "--pid=" + victim.pid();
        SystemCommand.run("prlimit", process, "--fsize=0:");
        ServerProcess limited = victim.process();
        return AppliedFault.of(
                victim,
                () -> {
                    if (limited.isAlive()) {
                        SystemCommand.run("prlimit", process, "--fsize=unlimited:");
                    }
                });
    }

    /// Deletes a folder of the running victim. The remedy kills it and starts it again.
    public static AppliedFault deleteUnder(LocalServer victim, String folder) throws IOException {
        SystemCommand.run("rm", "-rf", victim.file(folder).toString());
        return AppliedFault.of(victim, victim::kill).followedBy(victim::start);
    }

    /// The process ends only with the remedy, so that the cut can fall into a sync, and several
    /// disks can fail at nearly the same time.
    public static AppliedFault cutPower(LocalMember victim) throws IOException {
        victim.disk().cutPower();
        return AppliedFault.of(victim, victim::kill)
                .followedBy(victim.disk()::restorePower)
                .followedBy(victim::start);
    }

    public interface Damaging {
        List<FileDamage.Place> run() throws IOException;
    }

    /// The victim is killed first and started afterwards, so that no cache hides the damage. It has
    /// no remedy, and can end when the victim has no damaged file in its place.
    public static AppliedFault damage(LocalMember victim, Damaging damaging) throws IOException {
        victim.kill();
        List<FileDamage.Place> places = damaging.run();
        victim.start();
        String target =
                victim + places.stream().map(place -> ", " + place).collect(Collectors.joining());
        return AppliedFault.of(target, () -> {})
                .until(() -> places.stream().noneMatch(FileDamage.Place::remains))
                .shownBy(() -> !places.isEmpty());
    }
}
