package io.leme.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.ClassPath;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The JVMs of tests verify no class, so a defect of the compiler would first show in a server.
/// This module has the classes of all programs on its class path.
final class BytecodeTest {
    /// Selects by location, because some of our classes are in the packages of libraries.
    private static final Pattern OUR_OUTPUT =
            Pattern.compile("/target/(javac/)?((test-)?classes|leme-[^/]*\\.jar!)/");

    @Test
    void eachClassPassesVerification() throws IOException {
        ClassLoader loader = getClass().getClassLoader();
        var hierarchy = ClassHierarchyResolver.ofResourceParsing(loader).cached();
        var verifier = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(hierarchy));
        List<ClassPath.ClassInfo> classes =
                ClassPath.from(loader).getAllClasses().stream()
                        .filter(type -> OUR_OUTPUT.matcher(type.url().toString()).find())
                        .toList();

        var errors = new ArrayList<String>();
        for (ClassPath.ClassInfo type : classes) {
            for (VerifyError error : verifier.verify(type.asByteSource().read())) {
                errors.add(type + ": " + error.getMessage());
            }
        }

        assertThat(classes)
                .extracting(ClassPath.ClassInfo::getName)
                .contains(
                        "io.leme.store.StoreMain",
                        "io.leme.launcher.GatewayMain",
                        "io.grpc.netty.CallHeaders",
                        "org.apache.ratis.server.impl.RatisInternals");
        assertThat(errors).isEmpty();
    }
}
