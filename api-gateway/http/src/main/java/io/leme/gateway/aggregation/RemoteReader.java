package io.leme.gateway.aggregation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.outbound.OutboundResponse;
import io.leme.machinery.apiclient.AggregatedApis;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import java.io.IOException;
import java.util.Optional;

/// Sends reads from within the process to aggregated API servers. The server authorizes the user.
public record RemoteReader(RemoteServers servers) implements AggregatedApis {
    private static final int OK = 200;

    @Override
    public Optional<ObjectNode> get(User user, GroupVersion version, String target) {
        return servers.find(version)
                .filter(server -> server.availability().equals(Availability.PASSED))
                .map(server -> new RemoteClient(server.api(), server.connections()))
                .map(client -> client.call("GET", target, user, RemoteReader::read));
    }

    private static ObjectNode read(OutboundResponse<byte[]> answer) throws IOException {
        if (answer.status() != OK) {
            throw ApiErrors.unknown(refusal(answer));
        }
        return JsonText.parseStored(answer.body());
    }

    /// The message of the Status in the response, if it has one.
    private static String refusal(OutboundResponse<byte[]> answer) {
        String code = "the server responded with the status code " + answer.status();
        try {
            return JsonText.parseStored(answer.body()).path("message").asText(code);
        } catch (IOException _) {
            return code;
        }
    }
}
