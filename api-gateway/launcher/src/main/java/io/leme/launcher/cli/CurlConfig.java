package io.leme.launcher.cli;

import io.leme.machinery.pki.AtomicFiles;
import io.leme.machinery.pki.IdentityFiles;
import java.nio.file.Path;

/// The options with which `curl -K FILE` reaches both APIs of `leme up` as the administrator.
///
/// Each call has to name the file, because `CURL_HOME` and `CURL_CA_BUNDLE` would apply to all
/// hosts. It has no token, which curl would send to any host.
///
/// @param host is reached without a proxy
record CurlConfig(String host, Path authority, IdentityFiles user) {
    void writeTo(Path file) {
        // In this option, a colon would begin a password.
        String certificate =
                user.certificate().toString().replace("\\", "\\\\").replace(":", "\\:");
        AtomicFiles.writePublic(
                file,
                """
                cacert = %s
                cert = %s
                key = %s
                noproxy = %s
                no-buffer
                silent
                show-error
                """
                        .formatted(
                                quoted(authority),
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
