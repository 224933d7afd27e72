package io.leme.gateway.http.connect;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.session.StreamOptions;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.List;
import java.util.Optional;

/// An `exec` or an `attach`.
///
/// @param command empty to attach
record CommandRequest(
        ObjectNode pod, String container, StreamOptions streams, Optional<List<String>> command) {
    CommandRequest {
        if (!streams.stdin() && !streams.stdout() && !streams.stderr()) {
            throw ApiErrors.badRequest("you must specify at least 1 of stdin, stdout, stderr");
        }
    }
}
