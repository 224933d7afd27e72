package io.leme.store.archive.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FolderBucketTest {
    @TempDir private Path directory;
    private Path root;
    private Bucket bucket;

    @BeforeEach
    void open() {
        root = directory.resolve("new/archive");
        bucket = Buckets.open(root.toUri().toString());
    }

    @Test
    void aPutThatFailsHalfWayLeavesTheOldObjectAndNoDraft() throws IOException {
        put("a/b", "old");

        assertThatThrownBy(() ->
                        bucket.put(
                                "a/b",
                                target -> {
                                    target.write(new byte[100_000]);
                                    throw new IOException("No space left on device");
                                }))
                .hasMessageContaining("No space");

        assertThat(root.resolve("a/b")).hasContent("old");
        assertThat(root.resolve(".drafts")).isEmptyDirectory();
        assertThat(
                        PosixFilePermissions.toString(
                                Files.getPosixFilePermissions(root.resolve("a/b"))))
                .isEqualTo("rw-------");
    }

    @Test
    void aListingBeginsAfterANameAndEndsWhenItsVisitorHasEnough() throws IOException {
        assertThat(list("a/", "", 9)).isEmpty();
        for (String name : List.of("a/2/x", "a/1/y", "a/1/x", "a/3/x", "b/1")) {
            put(name, "");
        }

        assertThat(list("a/", "", 9)).containsExactly("a/1/x", "a/1/y", "a/2/x", "a/3/x");
        assertThat(list("a/", "a/1/x", 2)).containsExactly("a/1/y", "a/2/x");
        assertThat(list("a/", "a/2", 9)).containsExactly("a/2/x", "a/3/x");
        assertThat(bucket.folders()).containsExactly("a", "b");
    }

    @Test
    void deletingTheLastObjectOfAFolderDeletesTheFolder() throws IOException {
        put("a/1/x", "");
        put("a/2/x", "");

        bucket.delete(List.of("a/1/x", "a/2/absent"));

        assertThat(root.resolve("a/1")).doesNotExist();
        assertThat(list("a/", "", 9)).containsExactly("a/2/x");
        assertThatThrownBy(() -> bucket.get("a/1/x")).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void onlyDraftsThatNobodyWritesAreDeleted() throws IOException {
        put("a/1", "");
        Path growing = Files.createFile(root.resolve(".drafts/growing"));
        Path left =
                Files.setLastModifiedTime(
                        Files.createFile(root.resolve(".drafts/left")), FileTime.fromMillis(1000));

        put("a/2", "");

        assertThat(growing).exists();
        assertThat(left).doesNotExist();
    }

    private void put(String name, String content) throws IOException {
        bucket.put(name, target -> target.write(content.getBytes(UTF_8)));
    }

    private List<String> list(String folder, String after, int limit) throws IOException {
        List<String> names = new ArrayList<>();
        bucket.list(folder, after, name -> names.add(name) && names.size() < limit);
        return names;
    }
}
