package org.apache.ratis.server.impl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.Locale;
import org.apache.ratis.util.VersionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RatisInternalsTest {
    @Test
    void allMembersAreThere() {
        assertThatCode(RatisInternals::check).doesNotThrowAnyException();
    }

    /// With another version, compare each patch with the new code before this number is changed.
    @Test
    void thePatchesAreWrittenForThisVersion() {
        assertThat(VersionInfo.getSoftwareInfoVersion()).isEqualTo(RatisInternals.EXPECTED_VERSION);
    }

    @ParameterizedTest
    @CsvSource({
        "pauseMonitor, RaftServerProxy.pauseMonitor",
        "fileLogWorker, SegmentedRaftLog.fileLogWorker",
        "flushBuffer, BufferedWriteChannel.flushBuffer",
        "PurgeLog, SegmentedRaftLogWorker.PurgeLog",
        "RaftLog1, RaftLog1"
    })
    void whatAnotherVersionLacksIsNamed(String renamed, String named) throws Exception {
        Method check =
                new OtherRatis(renamed)
                        .loadClass(RatisInternals.class.getName())
                        .getMethod("check");

        assertThatThrownBy(() -> check.invoke(null))
                .cause()
                .isInstanceOf(IllegalStateException.class)
                .hasMessageEndingWith("has no " + named);
    }

    /// Loads the classes of Ratis' server again, with one name in upper case.
    private static final class OtherRatis extends ClassLoader {
        private final String original;
        private final String renamed;

        OtherRatis(String original) {
            super(RatisInternals.class.getClassLoader());
            this.original = original;
            this.renamed = original.toUpperCase(Locale.ROOT);
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("org.apache.ratis.server.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            String file = name.replace(renamed, original).replace('.', '/') + ".class";
            try (InputStream input = getResourceAsStream(file)) {
                byte[] code = input.readAllBytes();
                if (!name.equals(RatisInternals.class.getName())) {
                    code =
                            new String(code, ISO_8859_1)
                                    .replace(original, renamed)
                                    .getBytes(ISO_8859_1);
                }
                return defineClass(name, code, 0, code.length);
            } catch (IOException unreadable) {
                throw new ClassNotFoundException(name, unreadable);
            }
        }
    }
}
