package io.leme.store.config;

import java.util.Locale;

/// The versions that this program reports.
public final class Release {
    /// The etcd release whose API is implemented. Clients parse it to determine the features of the
    /// server.
    public static final String ETCD_VERSION = "3.7.5";

    /// etcd's cluster and storage versions, which are the release without its patch number.
    public static final String ETCD_MINOR_VERSION = "3.7.0";

    /// The major and minor number of the release, as in etcd's API versions.
    public static final String ETCD_API_VERSION = "3.7";

    /// The storage version in snapshots. etcd 3.7 stores what 3.6 stores, and 3.6 does not start on
    /// a database that is marked as newer, so the older version lets both restore a snapshot.
    public static final String ETCD_SNAPSHOT_VERSION = "3.6.0";

    private Release() {}

    /// Four lines in the format of `etcd --version`, the first of which tools parse.
    static String describe() {
        String arch = System.getProperty("os.arch");
        return """
        etcd Version: %s
        Leme Version: %s
        Java Version: %s
        Java OS/Arch: %s/%s
        """
                .formatted(
                        ETCD_VERSION,
                        lemeVersion(),
                        Runtime.version(),
                        System.getProperty("os.name").toLowerCase(Locale.ROOT),
                        arch);
    }

    private static String lemeVersion() {
        String version = Release.class.getPackage().getImplementationVersion();
        return version == null ? "unknown" : version;
    }
}
