package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.fixtures.fuzz.FuzzInputs;
import io.leme.fixtures.fuzz.FuzzTarget;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What is accepted as YAML can be served.
class YamlBodyFuzzTest implements FuzzTarget {
    private static final String SYNTAX =
            """
            %YAML 1.1
            ---
            kind: Secret
            metadata:
              labels: &labels {a: 'it''s', "b": "\\u00e4\\x41\\n"} # a comment
              annotations:
                <<: [*labels]
                ? c
                : !!str 0x1F
                d: |+
                  text
                e: >-
                  folded
                  lines
              generation: 1_000
            immutable: yes
            data: {f: !!binary QUFBQQ==}
            ...
            """;

    @Override
    public List<byte[]> seeds() {
        return Stream.concat(
                        FuzzInputs.texts(SYNTAX, SYNTAX, SampleObjects.YAML.getFirst()).stream(),
                        SampleObjects.trees().stream().map(Yaml::text))
                .toList();
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        Optional<ObjectNode> decoded = SampleObjects.decode(BodyFormat.YAML, input);
        if (decoded.isPresent()) {
            SampleObjects.checkCanBeServed(decoded.get());
        }
        return decoded.isPresent();
    }

    @Override
    public long maxAllocatedBytes(int inputBytes) {
        return (2 << 20) + 3000L * inputBytes;
    }

    @Override
    public int inputsPerRound() {
        return 300;
    }
}
