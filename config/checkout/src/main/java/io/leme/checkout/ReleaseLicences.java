package io.leme.checkout;

import io.leme.checkout.BillOfMaterials.Library;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Gives each jar of a release its folder in `licences`, and completes the bill of materials.
///
/// @param texts the folder with the texts that jars lack, which its `index.txt` explains
record ReleaseLicences(Path release, Path texts, BillOfMaterials bill) {
    private static final Pattern LEGAL_FILE =
            Pattern.compile("(META-INF/)?(licenses?/)?[\\w-]*(LICENSE|NOTICE|COPYING)[^/]*");

    /// The shortest licences have about 650 bytes. Some jars have a shorter file with only a link.
    private static final int MIN_LICENCE_BYTES = 600;

    /// @throws IOException if a library has no licence text, or the jars and the bill differ
    void write() throws IOException {
        var problems = new ArrayList<String>();
        List<Library> libraries = bill.libraries();
        for (Library library : libraries) {
            if (!Files.exists(release.resolve("lib", library.jarName()))) {
                problems.add(library.jarName() + " is only in the bill of materials");
            } else if (!collect(library)) {
                problems.add(library.jarName() + " has no licence text; add it to " + texts);
            }
        }
        List<String> listed = libraries.stream().map(Library::jarName).toList();
        Checkout.walk(release.resolve("lib")).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.endsWith(".jar") && !listed.contains(name))
                .forEach(name -> problems.add(name + " is missing from the bill of materials"));
        if (!collectForRuntime()) {
            problems.add("the Java runtime has no licence text in legal/java.base/LICENSE");
        }
        if (!problems.isEmpty()) {
            throw new IOException(String.join("\n", problems));
        }
        bill.write(release.resolve(BillOfMaterials.FILE_NAME));
    }

    /// @return whether the library has a licence text
    private boolean collect(Library library) throws IOException {
        Path folder = release.resolve("licences", library.jarName().replace(".jar", ""));
        Files.createDirectories(folder);
        readJar(library, folder);
        if (library.isUnderApacheLicence() && !isLicence(folder.resolve("LICENSE"))) {
            Files.copy(release.resolve("LICENSE"), folder.resolve("LICENSE-Apache-2.0"));
        }
        for (String word : indexed(library)) {
            if (word.startsWith("+")) {
                library.addBundled(word.substring(1), "", "");
            } else {
                Files.copy(texts.resolve(word), folder.resolve(word));
            }
        }
        return Checkout.walk(folder).stream().anyMatch(ReleaseLicences::isLicence);
    }

    /// Debian removes the licence from its JDKs. JMH, as a part of OpenJDK, has the same file.
    private boolean collectForRuntime() throws IOException {
        Path folder = Files.createDirectories(release.resolve("runtime/legal/java.base"));
        Path licence = folder.resolve("LICENSE");
        for (Path file : Checkout.walk(release.resolve("licences"))) {
            if (file.toString().matches(".*/jmh-core-[^/]+/LICENSE") && !Files.exists(licence)) {
                Files.copy(file, licence);
            }
        }
        return isLicence(licence);
    }

    private void readJar(Library library, Path folder) throws IOException {
        try (var jar = new ZipFile(release.resolve("lib", library.jarName()).toFile())) {
            for (ZipEntry entry : jar.stream().toList()) {
                if (LEGAL_FILE.matcher(entry.getName()).matches()) {
                    ReleaseLibraries.copyTo(folder, jar, entry);
                } else if (entry.getName().endsWith("/pom.properties")) {
                    var pom = new Properties();
                    pom.load(jar.getInputStream(entry));
                    String name = pom.getProperty("artifactId", library.name());
                    String version = pom.getProperty("version", "");
                    String url = "pkg:maven/" + pom.getProperty("groupId") + "/" + name;
                    if (!name.equals(library.name())) {
                        library.addBundled(name, version, url + "@" + version);
                    }
                }
            }
        }
    }

    private List<String> indexed(Library library) throws IOException {
        var keys = List.of(library.group(), library.group() + ":" + library.name());
        return Files.readAllLines(texts.resolve("index.txt")).stream()
                .map(line -> List.of(line.split(" ")))
                .filter(words -> keys.contains(words.getFirst()))
                .flatMap(words -> words.stream().skip(1))
                .toList();
    }

    private static boolean isLicence(Path file) {
        return file.getFileName().toString().matches("(LICENSE|COPYING).*")
                && file.toFile().length() >= MIN_LICENCE_BYTES;
    }
}
