package io.leme.common.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.LoggerFactory;

/// Takes the permissions of the group and of others from files that exist. New ones have none,
/// because the script `leme` sets the umask.
///
/// Links, devices and pipes are left alone. A failure is only logged, because a server has to start
/// also on files that it may use but does not own.
public final class OwnerOnly {
    private static final Set<PosixFilePermission> OF_OWNER =
            PosixFilePermissions.fromString("rwx------");

    private OwnerOnly() {}

    /// Restricts a file or a directory, if it exists, but not the entries of a directory.
    public static void restrict(Path path) {
        restrict(path, false);
    }

    private static void restrict(Path path, boolean withEntries) {
        try {
            var found =
                    Files.readAttributes(
                            path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (withEntries && found.isDirectory()) {
                DurableFiles.children(path).forEach(OwnerOnly::restrictTree);
            }
            Set<PosixFilePermission> permissions = new HashSet<>(found.permissions());
            if ((found.isDirectory() || found.isRegularFile()) && permissions.retainAll(OF_OWNER)) {
                Files.setPosixFilePermissions(path, permissions);
            }
        } catch (NoSuchFileException _) {
            // There is nothing to protect.
        } catch (IOException | UncheckedIOException failure) {
            LoggerFactory.getLogger(OwnerOnly.class)
                    .warn("other users may be able to read {}: {}", path, failure.toString());
        }
    }

    /// Restricts `root` and everything below it.
    public static void restrictTree(Path root) {
        restrict(root, true);
    }
}
