package io.leme.store.config;

import java.io.File;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.zip.ZipFile;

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

    /// The version and a checksum of Leme's jars, because many builds have one version.
    public static String build() {
        int checksum = 0;
        for (String path : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (new File(path).getName().matches("leme-.*\\.jar")) {
                try (var jar = new ZipFile(path)) {
                    checksum += jar.stream().mapToInt(entry -> (int) entry.getCrc()).sum();
                } catch (IOException _) {
                    return lemeVersion();
                }
            }
        }
        return lemeVersion() + "+" + HexFormat.of().toHexDigits(checksum);
    }

    private static String lemeVersion() {
        String version = Release.class.getPackage().getImplementationVersion();
        return version == null ? "unknown" : version;
    }
}
