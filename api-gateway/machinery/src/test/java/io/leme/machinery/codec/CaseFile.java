package io.leme.machinery.codec;

import io.leme.machinery.meta.BundledText;
import java.util.List;

/// Reads a file of test cases from the package of a test.
public final class CaseFile {
    private CaseFile() {}

    /// The lines that are neither empty nor comments.
    public static List<String> lines(Class<?> test, String name) {
        return BundledText.read(test, name)
                .lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }
}
