package io.leme.gateway.storage.keyed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.StorageSamples;
import io.leme.gateway.storage.ValueTransformer;
import io.leme.gateway.storage.format.ObjectValues;
import io.leme.gateway.storage.format.StorageEncoding;
import io.leme.gateway.storage.format.StorageFormat;
import io.leme.machinery.codec.ProtobufReader;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.SharedSchemas;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

class ValueWriteTest {
    private static final String KEY = "/registry/secrets/default/a";
    private static final int STORE_LIMIT_BYTES = 3500;

    private final ObjectValues values =
            new StorageFormat(
                            new KindSchemas(SharedSchemas.BUILT_IN),
                            _ -> ValueTransformer.IDENTITY,
                            StorageEncoding.JSON)
                    .of(StorageSamples.coreType("secrets", "Secret"));
    private final List<byte[]> stored = new ArrayList<>();

    @Test
    void protobufIsWrittenOnlyIfJsonIsTooLarge() {
        write(2000, true);
        ValueWrite large = write(3000, true);

        assertThat(stored).map(ProtobufReader::recognizes).containsExactly(false, true);
        assertThat(values.read(KEY, stored.getLast(), 2).object().tree())
                .isEqualTo(large.value().at(2).tree());
        assertThatThrownBy(() -> write(4000, true)).hasMessageContaining("too large");
    }

    @Test
    void jsonNeverTurnsIntoProtobuf() {
        assertThatThrownBy(() -> write(3000, false)).hasMessageContaining("too large");
        assertThat(stored).isEmpty();
    }

    private ValueWrite write(int dataBytes, boolean replacesProtobuf) {
        ObjectNode secret =
                JsonNodeFactory.instance.objectNode().put("kind", "Secret").put("apiVersion", "v1");
        secret.putObject("metadata").put("name", "a");
        secret.putObject("data").put("a", Base64.getEncoder().encodeToString(new byte[dataBytes]));
        return ValueWrite.of(
                values,
                KEY,
                values.prepare(new NamespacedName("default", "a"), secret, null),
                () -> replacesProtobuf,
                bytes -> {
                    if (bytes.length > STORE_LIMIT_BYTES) {
                        throw ApiErrors.tooLarge("request is too large");
                    }
                    stored.add(bytes);
                    return new KeySpace.Attempt.Done(2);
                });
    }
}
