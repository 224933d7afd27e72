package io.leme.checkout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.fixtures.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleaseLicencesTest {
    private static final Path TEXTS = SourceTree.path("config/licences");
    private static final String TERMS = "terms ".repeat(200);

    @TempDir Path release;

    @BeforeEach
    void createRelease() throws IOException {
        Files.createDirectories(release.resolve("lib"));
        Path legal = Files.createDirectories(release.resolve("runtime/legal/java.base"));
        Files.writeString(legal.resolve("LICENSE"), TERMS);
        Files.copy(SourceTree.path("LICENSE"), release.resolve("LICENSE"));
    }

    @Test
    void textInAJarIsCopied() throws IOException {
        jar("a-1-linux.jar", "META-INF/LICENSE.md", TERMS);
        write("example", "MIT");
        assertThat(release.resolve("licences/a-1-linux/LICENSE.md")).hasContent(TERMS);
    }

    @Test
    void bundledCodeGetsItsTextsAndEntersTheBill() throws IOException {
        jar("a-1-linux.jar", "g/b/pom.properties", "groupId=g\nartifactId=b\nversion=2");
        write("org.rocksdb", "Apache-2.0");
        assertThat(release.resolve("licences/a-1-linux").toFile().list())
                .contains("LICENSE-Apache-2.0", "LICENSE-leveldb", "LICENSE-snappy");
        assertThat(Files.readString(release.resolve("bom.cdx.xml")))
                .contains("<name>snappy</name>", "pkg:maven/g/b@2")
                .containsPattern("pkg:npm/preact@\\d")
                .containsPattern("pkg:npm/uplot@\\d");
    }

    @Test
    void libraryWithOnlyANoticeOrALinkFails() throws IOException {
        for (var entry : List.of(List.of("NOTICE", TERMS), List.of("LICENSE", "See our site."))) {
            jar("a-1-linux.jar", entry.getFirst(), entry.getLast());
            assertThatThrownBy(() -> write("example", "MIT"))
                    .hasMessageStartingWith("a-1-linux.jar has no licence text");
        }
    }

    @Test
    void jarThatDiffersFromTheBillFails() throws IOException {
        jar("a-2-linux.jar", "LICENSE", TERMS);
        assertThatThrownBy(() -> write("example", "MIT"))
                .hasMessageContaining("a-2-linux.jar is missing from the bill of materials")
                .hasMessageContaining("a-1-linux.jar is only in the bill of materials");
    }

    @Test
    void runtimeWithoutItsLicenceFailsUnlessJmhSuppliesIt() throws IOException {
        jar("a-1-linux.jar", "LICENSE", TERMS);
        Checkout.delete(release.resolve("runtime/legal"));
        assertThatThrownBy(() -> write("example", "MIT"))
                .hasMessageStartingWith("the Java runtime has no licence text");

        Path jmh = Files.createDirectories(release.resolve("licences/jmh-core-1"));
        Files.writeString(jmh.resolve("LICENSE"), TERMS);
        write("example", "MIT");
        assertThat(release.resolve("runtime/legal/java.base/LICENSE")).hasContent(TERMS);
    }

    @Test
    void textThatTheIndexNamesMustExist(@TempDir Path texts) throws IOException {
        jar("a-1-linux.jar", "LICENSE", TERMS);
        Files.writeString(texts.resolve("index.txt"), "example:a LICENSE-zlib");
        var licences = new ReleaseLicences(release, texts, bill("example", "MIT"));
        assertThatThrownBy(licences::write).hasMessageContaining("LICENSE-zlib");
    }

    private void jar(String name, String entry, String content) throws IOException {
        try (var jar = new ZipOutputStream(Files.newOutputStream(release.resolve("lib", name)))) {
            jar.putNextEntry(new ZipEntry(entry));
            jar.write(content.getBytes(UTF_8));
        }
    }

    private void write(String group, String licence) throws IOException {
        new ReleaseLicences(release, TEXTS, bill(group, licence)).write();
    }

    private BillOfMaterials bill(String group, String licence) throws IOException {
        String xml =
                """
                <bom><metadata><component>
                  <group>%1$s</group><name>a</name><version>1</version>
                  <licenses><license><id>%2$s</id></license></licenses>
                  <purl>pkg:maven/%1$s/a@1?classifier=linux&amp;type=jar</purl>
                </component></metadata></bom>
                """
                        .formatted(group, licence);
        var bill = new BillOfMaterials(Files.writeString(release.resolve("maven.xml"), xml), "1");
        bill.addWebJars(SourceTree.path("api-gateway/console/pom.xml"));
        return bill;
    }
}
