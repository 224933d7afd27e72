package io.leme.store.offline.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.leme.store.auth.AuthState;
import io.leme.store.auth.Passwords;
import io.leme.store.base.Bytes;
import io.leme.store.offline.bolt.BoltFile;
import io.leme.store.offline.bolt.BoltWriter;
import io.leme.store.offline.bolt.BoltWriter.Row;
import io.leme.wire.auth.UserAddOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthBucketReaderTest {
    @Test
    void theOptionDecidesWhoHasNoPassword(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("db");
        List<Row> users =
                List.of(user("a", "", true), user("b", "left over", true), user("c", "", false));
        try (OutputStream target = Files.newOutputStream(file)) {
            BoltWriter.measure(Map.of(EtcdDatabase.USERS, users::forEach)).writeTo(target);
        }

        try (Arena arena = Arena.ofConfined()) {
            AuthState read =
                    AuthBucketReader.read(BoltFile.map(file, Files.size(file), arena).root());
            assertThat(read.users().values())
                    .map(user -> user.hash())
                    .containsExactly("", "", Passwords.LOCKED_HASH);
        }
    }

    private static Row user(String name, String hash, boolean noPassword) {
        ByteString options =
                UserAddOptions.newBuilder().setNoPassword(noPassword).build().toByteString();
        var user =
                UnknownFieldSet.newBuilder()
                        .mergeLengthDelimitedField(1, ByteString.copyFromUtf8(name))
                        .mergeLengthDelimitedField(2, ByteString.copyFromUtf8(hash))
                        .mergeLengthDelimitedField(4, options);
        return Row.of(Bytes.utf8(name), Bytes.wrap(user.build().toByteArray()));
    }
}
