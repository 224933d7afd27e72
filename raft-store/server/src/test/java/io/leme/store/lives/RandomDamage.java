package io.leme.store.lives;

import io.leme.testbed.fault.FileDamage;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/// Damage to one file of a member.
///
/// @param glob the sort of the file
/// @param which selects the file among those of its sort, from 0 for the largest to 1
/// @param where selects the bit among those before the zeros at the file's end, from 0 to 1
record RandomDamage(FileDamage kind, String glob, double which, double where) {
    /// With more weight on those that hold keys.
    private static final List<String> SORTS =
            List.of(
                    "*.sst",
                    "*.sst",
                    "*.sst",
                    "{MANIFEST-*,CURRENT}",
                    "log_*-*",
                    "log_inprogress_*",
                    "log_inprogress_*",
                    "raft-meta{,.conf}{,.copy}");

    /// Prefers large files, because small tables are mostly metadata, which every open reads.
    static RandomDamage of(RandomGenerator random) {
        return of(random, SORTS);
    }

    static RandomDamage ofState(RandomGenerator random) {
        return of(random, SORTS.subList(0, SORTS.indexOf("log_*-*")));
    }

    private static RandomDamage of(RandomGenerator random, List<String> sorts) {
        FileDamage other = random.nextBoolean() ? FileDamage.CUT : FileDamage.MISSING;
        return new RandomDamage(
                random.nextBoolean() ? FileDamage.FLIPPED : other,
                sorts.get(random.nextInt(sorts.size())),
                Math.pow(random.nextDouble(), 3),
                random.nextDouble());
    }

    /// @return what was done. The member may have no such file, or delete it meanwhile.
    String applyIn(List<Path> directories) throws IOException {
        List<Path> files = new ArrayList<>();
        try {
            for (Path directory : directories) {
                try (var found = Files.newDirectoryStream(directory, glob)) {
                    found.forEach(files::add);
                }
            }
            Map<Path, Long> sizes = new HashMap<>();
            files.forEach(file -> sizes.put(file, file.toFile().length()));
            files.sort(Comparator.comparing(sizes::get, Comparator.reverseOrder()));
            return files.isEmpty() ? "nothing" : applyTo(files.get((int) (which * files.size())));
        } catch (NoSuchFileException | EOFException deletedOrCut) {
            return "nothing";
        }
    }

    private String applyTo(Path path) throws IOException {
        int used = FileDamage.usedBytes(path);
        if (used == 0) {
            return "nothing";
        }
        int bit = (int) (where * used * Byte.SIZE);
        int at = bit / Byte.SIZE;
        var _ = kind.applyAt(path, at, bit % Byte.SIZE);
        return "%s %s at byte %d of %d".formatted(path.getFileName(), kind, at, used);
    }
}
