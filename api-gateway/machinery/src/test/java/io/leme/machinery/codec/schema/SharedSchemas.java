package io.leme.machinery.codec.schema;

/// The schemas that tests share, because building them takes longer than most tests.
public final class SharedSchemas {
    public static final ProtobufSchemas BUILT_IN = ProtobufSchemas.load();

    private SharedSchemas() {}
}
