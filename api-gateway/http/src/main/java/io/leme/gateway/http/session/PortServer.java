package io.leme.gateway.http.session;

import io.leme.gateway.http.DuplexStream;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.GoText;
import java.io.IOException;

/// The ports of a pod.
@FunctionalInterface
public interface PortServer {
    /// Serves one connection to its end.
    ///
    /// @throws IOException with a message for the client
    void serve(int port, DuplexStream connection) throws IOException;

    /// @throws ApiException BadRequest if the text is not the number of a port
    static int port(String text) {
        int port = text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
        if (port < 1 || port > Character.MAX_VALUE) {
            throw ApiErrors.badRequest("unable to parse " + GoText.quoted(text) + " as a port");
        }
        return port;
    }
}
