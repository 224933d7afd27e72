package io.leme.launcher.terminal.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kubeconfig.ClientKubeconfig.ExecPlugin;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.machinery.codec.JsonText;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;

/// Runs the exec plugin of a kubeconfig, by the protocol of client-go.
final class ExecCredentials {
    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    private ExecCredentials() {}

    /// @return the `status` of the credential, which has a token or a certificate
    static JsonNode of(ExecPlugin plugin, Terminal terminal) {
        boolean interactive =
                terminal.keyboard().isPresent() && !plugin.interactiveMode().equals("Never");
        if (!interactive && plugin.interactiveMode().equals("Always")) {
            throw failure(plugin, "needs a terminal", "");
        }
        JsonNode credential;
        try {
            credential = JsonText.parseAny(run(plugin, terminal, interactive));
        } catch (IOException _) {
            // The parser's message would quote the output, which may be a token.
            throw failure(plugin, "printed no JSON", "");
        }
        if (!credential.path("kind").asText().equals("ExecCredential")
                || !credential.path("apiVersion").asText().equals(plugin.apiVersion())) {
            throw failure(plugin, "printed no ExecCredential of " + plugin.apiVersion(), "");
        }
        JsonNode status = credential.path("status");
        if (status.path("token").asText("").isEmpty()
                && status.path("clientCertificateData").asText("").isEmpty()) {
            throw failure(plugin, "printed neither a token nor a certificate", "");
        }
        return status;
    }

    private static byte[] run(ExecPlugin plugin, Terminal terminal, boolean interactive) {
        try {
            var builder = new ProcessBuilder(plugin.command()).redirectError(Redirect.INHERIT);
            builder.redirectInput(interactive ? Redirect.INHERIT : Redirect.PIPE);
            builder.environment().putAll(terminal.environment());
            builder.environment().putAll(plugin.environment());
            builder.environment().put("KUBERNETES_EXEC_INFO", request(plugin, interactive));
            Process process = builder.start();
            process.getOutputStream().close();
            byte[] output;
            try (InputStream printed = process.getInputStream()) {
                output = printed.readNBytes(MAX_OUTPUT_BYTES);
            }
            int code = process.waitFor();
            if (code != 0) {
                throw failure(plugin, "failed with exit code " + code, "");
            }
            return output;
        } catch (IOException | IllegalArgumentException e) {
            throw failure(
                    plugin,
                    "can't be run: " + e.getMessage(),
                    plugin.installHint().strip().replaceAll("\\s+", " "));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw failure(plugin, "was interrupted", "");
        }
    }

    private static String request(ExecPlugin plugin, boolean interactive) {
        ObjectNode request = JsonNodeFactory.instance.objectNode();
        request.put("kind", "ExecCredential").put("apiVersion", plugin.apiVersion());
        ObjectNode spec = request.putObject("spec").put("interactive", interactive);
        plugin.cluster().ifPresent(cluster -> spec.set("cluster", cluster));
        return new String(JsonText.compact(request), StandardCharsets.UTF_8);
    }

    private static TerminalFailure failure(ExecPlugin plugin, String problem, String advice) {
        return new TerminalFailure(
                "the kubeconfig's exec plugin " + plugin.command().getFirst() + " " + problem,
                advice);
    }
}
