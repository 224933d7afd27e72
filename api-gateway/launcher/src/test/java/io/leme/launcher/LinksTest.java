package io.leme.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The links of all pages, and the pages that comments name.
class LinksTest {
    /// A constant, so that this file names no missing page itself.
    private static final String DOCS = "docs/";

    @TempDir private Path root;

    @Test
    void noLinkOfTheRepositoryIsBroken() throws IOException {
        assertThat(BrokenLinks.below(SourceTree.ROOT)).isEmpty();
    }

    @Test
    void missingFilesAnchorsAndImagesAreFound() throws IOException {
        write("README.md", "# Start\n");
        write(
                DOCS + "a.md",
                """
                # `leme up`, twice
                ## Limits
                ## Limits
                [good](#leme-up-twice) [good](#limits-1) [good](../README.md#start)
                [good](https://example.org/none) `[code](none.md)`
                ```
                # No heading
                [code](none.md)
                ```
                [bad](b.md) [`bad`](../README.md#end) [bad](#no-heading) [bad](#limits-2)
                ![bad](plot.svg) <img src="logo.svg"> [outside](../..)

                [bad]: c.md
                """);

        assertThat(BrokenLinks.below(root))
                .map(found -> found.replace(DOCS + "a.md: ", ""))
                .containsExactly(
                        "b.md",
                        "../README.md#end",
                        "#no-heading",
                        "#limits-2",
                        "plot.svg",
                        "logo.svg",
                        "../..",
                        "c.md");
    }

    @Test
    void aMissingPageInACommentIsFoundExceptInWhatWasBuilt() throws IOException {
        String comment = "/// See %1$sa.md, %1$sb.md and https://example.org/%1$sc.md.";
        write(DOCS + "a.md", "");
        write("bench/src/A.java", comment.formatted(DOCS));
        write("bench/target/A.java", comment.formatted(DOCS));

        assertThat(BrokenLinks.below(root)).containsExactly("bench/src/A.java: " + DOCS + "b.md");
    }

    private void write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
