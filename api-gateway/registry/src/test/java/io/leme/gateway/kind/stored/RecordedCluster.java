package io.leme.gateway.kind.stored;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.codec.CaseFile;
import io.leme.machinery.codec.JsonText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/// What kube-apiserver has stored of one object of each kind, and what it has answered for it.
public final class RecordedCluster {
    private RecordedCluster() {}

    /// @param path of the object in the API; empty for a value that is not served
    /// @param answer without its resourceVersion
    public record Value(String key, String base64, String path, JsonNode answer) {
        public byte[] bytes() {
            return Base64.getDecoder().decode(base64);
        }
    }

    public static List<Value> values() {
        return CaseFile.lines(RecordedCluster.class, "cluster.txt").stream()
                .map(line -> line.split(" ", 4))
                .map(parts ->
                        new Value(
                                parts[0],
                                parts[1],
                                parts[2].replaceFirst("^-$", ""),
                                parse(parts[3])))
                .toList();
    }

    /// The public key of service accounts, and tokens that kube-apiserver has signed.
    public static JsonNode credentials() {
        return parse(CaseFile.lines(RecordedCluster.class, "credentials.txt").getFirst());
    }

    private static JsonNode parse(String json) {
        try {
            return JsonText.parseAny(json.getBytes(StandardCharsets.UTF_8));
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
