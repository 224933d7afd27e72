package io.leme.gateway.http.session;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/// The Status with which the remote command protocol ends.
public final class CommandStatus {
    private CommandStatus() {}

    public static JsonNode of(int exitCode) {
        ObjectNode status = JsonNodeFactory.instance.objectNode();
        status.putObject("metadata");
        if (exitCode == 0) {
            return status.put("status", "Success");
        }
        status.put("status", "Failure")
                .put("message", "command terminated with non-zero exit code: exit code " + exitCode)
                .put("reason", "NonZeroExitCode")
                .putObject("details")
                .putArray("causes")
                .addObject()
                .put("reason", "ExitCode")
                .put("message", Integer.toString(exitCode));
        return status;
    }

    /// Runs a process, and writes its Status or that of its failure.
    ///
    /// @param version of the protocol; those before 4 have only the message of a failure
    static void report(RemoteProcess process, ProcessStreams streams, OutputStream out, int version)
            throws IOException, InterruptedException {
        JsonNode status;
        try {
            status = process.run(streams);
        } catch (IOException e) {
            status = ApiErrors.internal(String.valueOf(e.getMessage())).status().toJson();
        } catch (ApiException e) {
            status = e.status().toJson();
        }
        out.write(
                version >= 4
                        ? JsonText.compact(status)
                        : status.path("message").asText("").getBytes(StandardCharsets.UTF_8));
    }
}
