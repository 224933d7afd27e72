package io.leme.bench.verify.matrix;

import com.google.protobuf.ByteString;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.fault.FileDamage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The sorts of files that the matrix damages, with their names in Leme and etcd.
enum FileSort {
    LOG("log_.*|.*\\.wal"),
    VOTE("raft-meta"),
    TABLE(".*\\.sst|db"),
    MANIFEST("MANIFEST-.*");

    private static final int MARK_BYTES = 32;

    private final Pattern names;

    FileSort(String names) {
        this.names = Pattern.compile(names);
    }

    /// Damages a stopped member where it matters: a log or table file in an acknowledged value, the
    /// vote file in the term, and the manifest in its middle.
    ///
    /// @return empty if no file has such a place
    List<FileDamage.Place> damage(LocalMember member, FileDamage kind, ByteString value)
            throws IOException {
        Path folder = this == LOG || this == VOTE ? member.logDirectory() : member.stateDirectory();
        var damage = new ArrayList<FileDamage.Place>();
        for (Path file : FileDamage.filesIn(folder, names.asMatchPredicate())) {
            // bbolt leaves copies of a value in free pages, so a bit flips in each.
            int[] offsets =
                    places(Files.readString(file, StandardCharsets.ISO_8859_1), value)
                            .limit(kind == FileDamage.FLIPPED ? Long.MAX_VALUE : 1)
                            .toArray();
            for (int offset : offsets) {
                damage.add(kind.applyAt(file, offset, 0));
            }
        }
        return damage;
    }

    private IntStream places(String content, ByteString value) {
        int middle = value.size() / 2;
        return switch (this) {
            case LOG, TABLE ->
                    after(
                            value.substring(middle, middle + MARK_BYTES)
                                    .toString(StandardCharsets.ISO_8859_1),
                            content);
            case VOTE -> after("term=", content);
            case MANIFEST -> IntStream.of(content.length() / 2);
        };
    }

    private static IntStream after(String mark, String content) {
        return IntStream.iterate(
                        content.indexOf(mark), at -> at >= 0, at -> content.indexOf(mark, at + 1))
                .map(at -> at + mark.length());
    }
}
