package io.leme.launcher.cli;

import io.leme.common.file.DurableFiles;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.machinery.pki.IdentityFiles;

/// The options with which `curl -K FILE` reaches both APIs of `leme up` as the administrator.
///
/// Each call has to name the file, because `CURL_HOME` and `CURL_CA_BUNDLE` would apply to all
/// hosts. It has no token, which curl would send to any host. An error of the server fails curl,
/// because a script would otherwise take its `Status` for a value.
final class CurlConfig {
    private CurlConfig() {}

    /// @param host is reached without a proxy
    static void write(UpDataDirectory data, String host) {
        IdentityFiles user = data.identity("admin");
        // In this option, a colon would begin a password.
        String certificate =
                user.certificate().toString().replace("\\", "\\\\").replace(":", "\\:");
        DurableFiles.writePublic(
                data.curlConfig(),
                """
                cacert = %s
                cert = %s
                key = %s
                noproxy = %s
                fail-with-body
                no-buffer
                silent
                show-error
                """
                        .formatted(
                                quoted(data.authority()),
                                quoted(certificate),
                                quoted(user.key()),
                                quoted(host)));
    }

    private static String quoted(Object value) {
        return '"'
                + value.toString().replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n")
                + '"';
    }
}
