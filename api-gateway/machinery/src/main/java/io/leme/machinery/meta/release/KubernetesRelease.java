package io.leme.machinery.meta.release;

import java.util.Optional;
import java.util.stream.Stream;

/// A minor release of Kubernetes that the gateway can serve, oldest first.
public enum KubernetesRelease {
    V1_35(35),
    V1_36(36),
    V1_37(37);

    public static final KubernetesRelease OLDEST = V1_35;

    /// The release of the schemas, which is served unless another is emulated.
    public static final KubernetesRelease NEWEST = V1_37;

    private final int minor;

    KubernetesRelease(int minor) {
        this.minor = minor;
    }

    /// @param text such as `1.36`
    public static Optional<KubernetesRelease> parse(String text) {
        return Stream.of(values()).filter(each -> each.toString().equals(text)).findFirst();
    }

    public int minor() {
        return minor;
    }

    @Override
    public String toString() {
        return "1." + minor;
    }
}
