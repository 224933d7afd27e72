package io.leme.launcher.cli;

import io.leme.common.file.DurableFiles;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.UpDataDirectory;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.Properties;

/// The addresses of a running `leme up`, stored in its data directory for `leme env`.
///
/// @param store URLs for etcd clients, separated by commas
/// @param gateway URL for Kubernetes clients
record UpEndpoints(String store, String gateway) {
    void writeTo(UpDataDirectory data) {
        DurableFiles.writePublic(
                data.endpoints(), "store=" + store + "\ngateway=" + gateway + "\n");
    }

    /// @throws StartupException if `leme up` has never run in this directory
    static UpEndpoints read(UpDataDirectory data) throws IOException {
        var properties = new Properties();
        try {
            properties.load(new StringReader(Files.readString(data.endpoints())));
        } catch (NoSuchFileException e) {
            throw new StartupException(
                    data.root()
                            + " is not a data directory of 'leme up'; start 'leme up' first,"
                            + " or name its directory with --data-dir",
                    e);
        }
        return new UpEndpoints(
                properties.getProperty("store", ""), properties.getProperty("gateway", ""));
    }
}
