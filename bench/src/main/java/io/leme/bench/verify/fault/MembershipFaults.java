package io.leme.bench.verify.fault;

import io.leme.bench.load.Polling;
import io.leme.bench.verify.cluster.FaultyCluster;
import io.leme.bench.verify.cluster.FaultyMember;
import io.leme.bench.verify.cluster.MemberCalls;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Replaces members, one at a time: healthy ones, and those whose files were damaged.
final class MembershipFaults {
    /// How long a damaged member that has started may answer clients.
    private static final Duration DAMAGED_SERVICE = Duration.ofSeconds(1);

    private static final Duration DAMAGED_START = Duration.ofSeconds(10);

    private final FaultyCluster cluster;
    private final Victims victims;
    private volatile boolean replacing;

    MembershipFaults(FaultyCluster cluster, Victims victims) {
        this.cluster = cluster;
        this.victims = victims;
    }

    /// The new member joins as a learner or as a voter, before or after the old one leaves.
    Optional<Fault> replace(RandomGenerator random) {
        boolean addsFirst = random.nextBoolean() || cluster.settings().size() == 1;
        boolean asLearner = random.nextBoolean();
        return claim(random)
                .map(leaving -> {
                    var change = new MembershipScript(cluster, leaving, asLearner);
                    return replacement(
                            leaving.name(),
                            () -> {
                                if (addsFirst) {
                                    change.add();
                                    change.remove();
                                } else {
                                    change.remove();
                                    change.add();
                                }
                            });
                });
    }

    /// The damaged member may refuse to start, end or fail requests, but give no wrong answer. It
    /// is replaced also if it has not noticed yet, because it could at any later time.
    Optional<Fault> flipBit(Function<FaultyMember, Path> folder, RandomGenerator random)
            throws IOException {
        Optional<FaultyMember> victim = claim(random);
        if (victim.isEmpty()) {
            return Optional.empty();
        }
        FaultyMember member = victim.get();
        member.process().kill();
        Optional<String> place = BitFlip.somewhereIn(folder.apply(member), random);
        member.start();
        if (place.isEmpty()) {
            member.release();
            return Optional.empty();
        }
        var change = new MembershipScript(cluster, member, random.nextBoolean());
        return Optional.of(
                replacement(
                        member + ", " + place.get(),
                        () -> {
                            var calls = new MemberCalls(member);
                            Polling.until(
                                    DAMAGED_START,
                                    () -> !member.isAlive() || calls.read(true).isAnswered());
                            member.process().awaitExit(DAMAGED_SERVICE);
                            member.process().kill();
                            change.remove();
                            change.add();
                        }));
    }

    private Optional<FaultyMember> claim(RandomGenerator random) {
        return replacing ? Optional.empty() : victims.claim(random);
    }

    private Fault replacement(String target, Fault.Step work) {
        replacing = true;
        return Fault.inBackground(
                target,
                () -> {
                    work.run();
                    replacing = false;
                });
    }

    /// Flips one bit in a file of a stopped member.
    static final class BitFlip {
        /// RocksDB's notes for people, and what is written anew at each start.
        private static final Pattern UNREAD = Pattern.compile("LOG.*|OPTIONS.*|.*\\.(tmp|lock)");

        private BitFlip() {}

        /// @return the file and the place; empty if no file has data
        static Optional<String> somewhereIn(Path directory, RandomGenerator random)
                throws IOException {
            List<Path> files = dataFiles(directory);
            Collections.shuffle(files, random);
            for (Path file : files) {
                byte[] content = Files.readAllBytes(file);
                int used = withoutPreallocatedEnd(content);
                if (used > 0) {
                    int offset = random.nextInt(used);
                    try (var writable = new RandomAccessFile(file.toFile(), "rwd")) {
                        writable.seek(offset);
                        writable.write(content[offset] ^ (1 << random.nextInt(Byte.SIZE)));
                    }
                    return Optional.of(
                            "%s at %d of %d".formatted(file.getFileName(), offset, used));
                }
            }
            return Optional.empty();
        }

        private static List<Path> dataFiles(Path directory) throws IOException {
            if (!Files.isDirectory(directory)) {
                return new ArrayList<>();
            }
            try (Stream<Path> all = Files.walk(directory)) {
                return all.filter(Files::isRegularFile)
                        .filter(file -> !UNREAD.matcher(file.getFileName().toString()).matches())
                        .sorted()
                        .collect(Collectors.toCollection(ArrayList::new));
            }
        }

        private static int withoutPreallocatedEnd(byte[] content) {
            int used = content.length;
            while (used > 0 && content[used - 1] == 0) {
                used--;
            }
            return used;
        }
    }
}
