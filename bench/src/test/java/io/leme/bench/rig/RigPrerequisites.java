package io.leme.bench.rig;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.leme.fixtures.Programs;

/// Skips the tests of the rig where it can't run.
final class RigPrerequisites {
    private RigPrerequisites() {}

    static void require(RigControlPlane.Kind kind) {
        assumeTrue(RigHost.obstacles().isEmpty(), () -> String.join("; ", RigHost.obstacles()));
        Programs.require(RigHost.missingPrograms(kind.programs()).toArray(String[]::new));
    }
}
