package io.leme.store.conformance.differential;

import io.leme.store.conformance.process.Member;
import java.util.Arrays;

/// The release of the etcd on the path, which decides what can be compared.
record EtcdRelease(String version) {
    static EtcdRelease of(Member etcd) {
        return new EtcdRelease(etcd.status().orFail().getVersion());
    }

    /// @param other such as `3.7` or `3.5.16`
    boolean isAtLeast(String other) {
        return Arrays.compare(numbers(version), numbers(other)) >= 0;
    }

    private static int[] numbers(String version) {
        return Arrays.stream(version.split("[-+]")[0].split("\\."))
                .mapToInt(Integer::parseInt)
                .toArray();
    }
}
