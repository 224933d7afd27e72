package io.leme.checkout;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// Copies the libraries of a class path into a release.
///
/// - Entries are stored uncompressed, because the archive compresses all libraries together, and
///   starts read them faster.
/// - Native libraries of other platforms are left out. On Linux, those of this one go into a folder
///   of their own, because the JVM would otherwise unpack them at each start.
/// - The web pages of Armeria's DocService are left out, because they are unused and bundle npm
///   packages whose licences the jar lacks.
final class ReleaseLibraries {
    private static final Pattern NATIVE =
            Pattern.compile(
                    "(META-INF/native/.+|librocksdbjni-.+|.+/libzstd-jni-.+)"
                            + "\\.(so|jnilib|dylib|dll)");
    private static final Pattern DOC_SERVICE_PAGE =
            Pattern.compile("com/linecorp/armeria/server/docs/.+\\.(gz|ttf|png)");

    private final Path release;
    private final String platform;

    private ReleaseLibraries(Path release, String platform) {
        this.release = release;
        this.platform = platform;
    }

    /// @param platform such as `linux-x86_64`
    static void copyAll(List<Path> jars, Path release, String platform) throws IOException {
        var libraries = new ReleaseLibraries(release, platform);
        List<String> names = new ArrayList<>();
        for (Path jar : jars) {
            names.add(libraries.copy(jar));
        }
        Files.write(release.resolve("lib/classpath"), names);
        copyNative(jars, release.resolve("lib/native"), platform);
    }

    /// Unpacks the native libraries of the platform, if that is Linux.
    static void copyNative(List<Path> jars, Path folder, String platform) throws IOException {
        for (Path jar : platform.startsWith("linux") ? jars : List.<Path>of()) {
            try (var source = new ZipFile(jar.toFile())) {
                for (ZipEntry entry : source.stream().toList()) {
                    if (NATIVE.matcher(entry.getName()).matches()
                            && isFor(platform, entry.getName())) {
                        copyTo(folder, source, entry);
                    }
                }
            }
        }
    }

    private String copy(Path jar) throws IOException {
        String name = jar.getFileName().toString();
        try (var source = new ZipFile(jar.toFile());
                OutputStream file = Files.newOutputStream(release.resolve("lib").resolve(name));
                var target = new ZipOutputStream(file)) {
            target.setMethod(ZipOutputStream.STORED);
            for (ZipEntry entry : source.stream().toList()) {
                if (NATIVE.matcher(entry.getName()).matches()
                        && (platform.startsWith("linux") || !isFor(platform, entry.getName()))) {
                    continue;
                }
                if (!DOC_SERVICE_PAGE.matcher(entry.getName()).matches()) {
                    store(source, entry, target);
                }
            }
        }
        return name;
    }

    private static boolean isFor(String platform, String file) {
        if (file.contains("/libzstd-jni-")) {
            String folder = platform.startsWith("linux") ? "linux/amd64/" : "darwin/x86_64/";
            return file.startsWith(
                    platform.endsWith("aarch64")
                            ? folder.replaceFirst("/.+", "/aarch64/")
                            : folder);
        }
        String processor = platform.endsWith("aarch64") ? "aarch_64" : "x86_64";
        if (!file.startsWith("librocksdbjni-")) {
            return file.endsWith(
                    "_" + processor + (platform.startsWith("linux") ? ".so" : ".jnilib"));
        }
        return file.equals(
                switch (platform) {
                    case "linux-x86_64" -> "librocksdbjni-linux64.so";
                    case "linux-musl-x86_64" -> "librocksdbjni-linux64-musl.so";
                    case "linux-aarch64" -> "librocksdbjni-linux-aarch64.so";
                    case "linux-musl-aarch64" -> "librocksdbjni-linux-aarch64-musl.so";
                    case "macos-aarch64" -> "librocksdbjni-osx-arm64.jnilib";
                    case "macos-x86_64" -> "librocksdbjni-osx-x86_64.jnilib";
                    default -> throw new IllegalArgumentException("no RocksDB for " + platform);
                });
    }

    private static String fileName(ZipEntry entry) {
        return entry.getName().substring(entry.getName().lastIndexOf('/') + 1);
    }

    static void copyTo(Path folder, ZipFile source, ZipEntry entry) throws IOException {
        Files.createDirectories(folder);
        try (InputStream content = source.getInputStream(entry)) {
            Files.write(folder.resolve(fileName(entry)), content.readAllBytes());
        }
    }

    private static void store(ZipFile source, ZipEntry entry, ZipOutputStream target)
            throws IOException {
        var stored = new ZipEntry(entry.getName());
        stored.setTimeLocal(entry.getTimeLocal());
        stored.setSize(entry.getSize());
        stored.setCrc(entry.getCrc());
        target.putNextEntry(stored);
        try (InputStream content = source.getInputStream(entry)) {
            content.transferTo(target);
        }
        target.closeEntry();
    }
}
