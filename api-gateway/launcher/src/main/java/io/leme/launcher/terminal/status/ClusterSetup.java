package io.leme.launcher.terminal.status;

/// How the servers were started, which decides about the commands that mend them.
enum ClusterSetup {
    /// One `leme up` that has invited nobody.
    SINGLE,
    /// `leme up --members`.
    LOCAL,
    /// One `leme up` on each machine.
    MACHINES,
    /// `leme store` or etcd, and any gateways apart from them.
    SEPARATE;

    static ClusterSetup ofUp(boolean hasLocalMembers, boolean hasMachines) {
        if (hasLocalMembers) {
            return LOCAL;
        }
        return hasMachines ? MACHINES : SINGLE;
    }
}
