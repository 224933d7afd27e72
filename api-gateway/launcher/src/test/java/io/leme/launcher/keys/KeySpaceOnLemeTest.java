package io.leme.launcher.keys;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("server")
class KeySpaceOnLemeTest extends KeySpaceContract {
    @Override
    KeyCluster start(Path folder) throws Exception {
        return new KeyCluster(folder);
    }
}
