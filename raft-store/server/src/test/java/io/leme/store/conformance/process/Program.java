package io.leme.store.conformance.process;

import io.leme.fixtures.ServerJvm;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.cluster.ServerProgram.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What a member runs. Both take the same flags.
public enum Program {
    /// The `etcd` on the path.
    ETCD,
    /// The store of this build, on the class path of the tests without the tests themselves.
    LEME;

    private static final List<String> HEAP = List.of("-Xms64m", "-Xmx384m");

    /// The program under test: the store, unless the property `leme.conformance.subject` says ETCD.
    /// Judging etcd beside itself shows whether a test is fair.
    public static Program subject() {
        return valueOf(System.getProperty("leme.conformance.subject", LEME.name()));
    }

    /// @param wrapper a program that replaces itself by the command that follows its words
    /// @param virtualMachine more options for the store's virtual machine; etcd has none
    ServerProgram server(List<String> wrapper, List<String> virtualMachine) {
        var words = new ArrayList<>(List.of("env"));
        // Both programs read flags from the environment too; a test's flags are those it names.
        System.getenv().keySet().stream()
                .filter(name -> name.startsWith("ETCD") || name.startsWith("LEME_"))
                .forEach(name -> words.addAll(List.of("-u", name)));
        // Without ROCKSDB_MUSL_LIBC, RocksDB would start a shell to detect the C library.
        words.addAll(List.of("MALLOC_ARENA_MAX=2", "ROCKSDB_MUSL_LIBC=" + UnpackedRocksDb.IS_MUSL));
        words.addAll(wrapper);
        words.addAll(
                this == ETCD ? List.of("etcd") : java("io.leme.store.StoreMain", virtualMachine));
        Kind kind = this == ETCD ? Kind.ETCD : Kind.LEME;
        return new ServerProgram(
                name(), kind, words, List.of(), List.of(), List.of(), Optional.empty());
    }

    /// The words that start a main class of this build.
    static List<String> java(String mainClass, List<String> virtualMachine) {
        var words = new ArrayList<String>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(HEAP);
        words.addAll(ServerJvm.OPTIONS);
        words.add("-Djava.library.path=" + UnpackedRocksDb.DIRECTORY);
        words.addAll(AotTraining.CACHE.options());
        // Last, because the training names another class path.
        words.addAll(virtualMachine);
        words.add(mainClass);
        return words;
    }
}
