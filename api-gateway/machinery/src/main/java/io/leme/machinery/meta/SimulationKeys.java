package io.leme.machinery.meta;

/// The labels and annotations of the simulation that several components read.
public final class SimulationKeys {
    public static final String PREFIX = "simulation.leme.io/";

    /// A Node is simulated while this label is `true`.
    public static final String NODE_LABEL = PREFIX + "node";

    /// The annotation that makes a simulated node fail.
    public static final String NODE_STATE = PREFIX + "state";

    /// The value of [#NODE_STATE] with which a node writes nothing.
    public static final String SILENT = "silent";

    /// The `containerRuntimeVersion` of a simulated node, unless someone has set another.
    public static final String RUNTIME = "leme://simulated";

    /// The CSI driver of simulated volumes.
    public static final String VOLUME_DRIVER = "volumes.simulation.leme.io";

    /// The annotation of `kube-system` that bounds how far cluster time is ahead.
    public static final String TIME_OFFSET = PREFIX + "time-offset-seconds";

    private SimulationKeys() {}
}
