package io.leme.gateway.http.connect;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.session.StreamOptions;
import io.leme.gateway.http.wire.UpgradeRequest;
import io.leme.machinery.meta.option.PodLogOptions;
import io.leme.machinery.meta.status.ApiErrors;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/// The server that answers for the pods of a node.
interface Kubelet {
    /// The memory that a connection to this pod keeps in the gateway, beside its buffers.
    long keptBytes(ObjectNode pod);

    /// @param verified false if the client waives the check of the kubelet's certificate
    /// @throws ApiException if there is no such log
    InputStream log(ObjectNode pod, String container, PodLogOptions options, boolean verified);

    Reply command(CommandRequest command, UpgradeRequest upgrade);

    Reply portForward(ObjectNode pod, List<Integer> ports, UpgradeRequest upgrade);

    /// Passes a request to the kubelet, or to another port of its node.
    Reply proxy(ProxyRequest request);

    /// An `exec` or an `attach`.
    ///
    /// @param command empty to attach
    record CommandRequest(
            ObjectNode pod,
            String container,
            StreamOptions streams,
            Optional<List<String>> command) {
        public CommandRequest {
            if (!streams.stdin() && !streams.stdout() && !streams.stderr()) {
                throw ApiErrors.badRequest("you must specify at least 1 of stdin, stdout, stderr");
            }
        }
    }
}
