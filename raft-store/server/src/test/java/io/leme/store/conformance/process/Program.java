package io.leme.store.conformance.process;

import io.leme.fixtures.ServerJvm;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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

    /// The words that start this program, before its flags.
    ///
    /// @param virtualMachine more options for the store's virtual machine; etcd has none
    List<String> command(List<String> virtualMachine) {
        if (this == ETCD) {
            return List.of("etcd");
        }
        return java("io.leme.store.StoreMain", virtualMachine);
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
