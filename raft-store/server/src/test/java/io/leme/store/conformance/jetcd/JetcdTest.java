package io.leme.store.conformance.jetcd;

import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.Program;
import io.leme.store.conformance.process.SharedCluster;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;

/// What jetcd can do, with three members that live through all of it.
@Tag("process")
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JetcdTest {
    private Cluster cluster;

    @BeforeAll
    void start() {
        cluster = SharedCluster.of(Program.subject());
    }

    @Nested
    class Keys extends WithKeys {
        Keys() {
            super(cluster);
        }
    }

    @Nested
    class Watches extends WithWatches {
        Watches() {
            super(cluster);
        }
    }

    @Nested
    class Leases extends WithLeases {
        Leases() {
            super(cluster);
        }
    }

    @Nested
    class Locks extends WithLocks {
        Locks() {
            super(cluster);
        }
    }

    @Nested
    class Users extends WithUsers {
        Users() {
            super(cluster);
        }
    }

    @Nested
    class Members extends WithMembers {
        Members() {
            super(cluster);
        }
    }

    @Nested
    class TwoClients extends BesideEtcdctl {
        TwoClients() {
            super(cluster);
        }
    }
}
