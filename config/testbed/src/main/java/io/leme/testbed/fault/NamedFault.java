package io.leme.testbed.fault;

import java.io.IOException;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// A kind of fault, and how to begin one.
public record NamedFault(String name, Injector injector) {
    public interface Injector {
        /// @return empty if the other faults leave no target for this one
        Optional<AppliedFault> begin(RandomGenerator random)
                throws IOException, InterruptedException;
    }
}
