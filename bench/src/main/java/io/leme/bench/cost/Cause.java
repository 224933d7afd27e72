package io.leme.bench.cost;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Background work of a member that can delay a put.
enum Cause {
    COLLECTION("collection", "VM Thread|GC Thread.*"),
    NEW_SEGMENT("new segment", ""),
    FLUSH("flush", "rocksdb.*|memtable-drain"),
    COMPILER("compiler", "C[12] Compiler.*"),
    OTHER("other", "");

    private final String label;
    private final Pattern threads;

    Cause(String label, String threads) {
        this.label = label;
        this.threads = Pattern.compile(threads);
    }

    static Cause ofThread(String name) {
        return Stream.of(values())
                .filter(cause -> cause.threads.matcher(name).matches())
                .findFirst()
                .orElse(OTHER);
    }

    String label() {
        return label;
    }
}
