package io.leme.gateway.config;

/// Whether a gateway writes, runs controllers and calls other servers.
///
/// @param writable whether it writes to its store at all
/// @param upkeep whether it changes objects by itself
/// @param callsServers whether it connects to the webhooks, aggregated API servers, kubelets and
///   pods that objects name
public record Activity(boolean writable, Upkeep upkeep, boolean callsServers) {
    public static final Activity STANDARD = new Activity(true, Upkeep.ALWAYS, true);

    public Activity {
        if (!writable && upkeep != Upkeep.NONE) {
            throw new IllegalArgumentException("a read-only gateway can't run controllers");
        }
    }

    /// Which objects a gateway changes by itself.
    public enum Upkeep {
        /// None: it creates no system objects, runs no controller and compacts no history.
        NONE,
        /// It keeps the system objects, as kube-apiserver does. It runs its controllers unless it
        /// has taken over a cluster that has a controller manager.
        UNLESS_TAKEN_OVER,
        /// It keeps the system objects and runs its controllers.
        ALWAYS
    }

    /// Whether the gateway changes any object by itself.
    public boolean maintains() {
        return upkeep != Upkeep.NONE;
    }
}
