package io.leme.launcher;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds references that lead nowhere: relative links, anchors and images in Markdown, and pages
/// that any file names by their path from the root. Addresses with a scheme are not followed.
final class BrokenLinks {
    /// Other folders at the root hold the data and the results of whoever ran Leme there.
    private static final Set<String> SOURCE_FOLDERS =
            Set.of(".ci", "api-gateway", "bench", "client", "config", "docs", "raft-store");

    private static final Pattern FENCED_CODE = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern INLINE_CODE = Pattern.compile("`[^`\n]*`");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.*)$");

    /// The target of an inline link or image, of a link definition, or of an HTML element.
    private static final Pattern LINK =
            Pattern.compile("(?m)(?:]\\(|^\\[[^]^]+]: +|\\b(?:src|href)=\")([^\\s)\"]+)");

    private static final Pattern NAMED_PAGE =
            Pattern.compile(
                    "(?<![\\w-]/)\\b((?:docs/[\\w/-]+|bench/README|ARCHITECTURE)\\.md"
                            + "(?:#[\\w-]+)?)");

    private final Path root;
    private final Map<Path, Set<String>> anchors = new HashMap<>();
    private final List<String> found = new ArrayList<>();

    private BrokenLinks(Path root) {
        this.root = root;
    }

    /// Each as `FILE: TARGET`.
    static List<String> below(Path root) throws IOException {
        var links = new BrokenLinks(root.toAbsolutePath().normalize());
        links.checkFolder(links.root);
        return links.found.stream().distinct().toList();
    }

    private void checkFolder(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.sorted().toList()) {
                if (Files.isRegularFile(entry)) {
                    checkFile(entry, folder);
                } else if (Files.isDirectory(entry) && holdsSources(entry)) {
                    checkFolder(entry);
                }
            }
        }
    }

    private boolean holdsSources(Path folder) {
        String name = folder.getFileName().toString();
        return root.equals(folder.getParent())
                ? SOURCE_FOLDERS.contains(name)
                : !name.equals("target") && !name.equals("node_modules");
    }

    private void checkFile(Path file, Path folder) throws IOException {
        if (isMarkdown(file)) {
            String prose = INLINE_CODE.matcher(withoutFencedCode(file)).replaceAll("");
            checkTargets(file, folder, LINK, prose);
        }
        // This character set decodes any bytes.
        String text = Files.readString(file, ISO_8859_1);
        if (text.contains(".md")) {
            checkTargets(file, root, NAMED_PAGE, text);
        }
    }

    private void checkTargets(Path file, Path base, Pattern pattern, String text)
            throws IOException {
        for (String target : pattern.matcher(text).results().map(each -> each.group(1)).toList()) {
            if (!target.matches("[a-z]+:.*") && !exists(file, base, target)) {
                found.add(root.relativize(file) + ": " + target);
            }
        }
    }

    private boolean exists(Path file, Path base, String target) throws IOException {
        String[] parts = target.split("#", 2);
        Path linked = parts[0].isEmpty() ? file : base.resolve(parts[0]).normalize();
        if (!linked.startsWith(root) || !Files.exists(linked)) {
            return false;
        }
        return parts.length == 1 || !isMarkdown(linked) || anchorsOf(linked).contains(parts[1]);
    }

    /// The anchors that GitHub gives the headings; it numbers those that repeat.
    private Set<String> anchorsOf(Path page) throws IOException {
        if (!anchors.containsKey(page)) {
            Set<String> all = new HashSet<>();
            HEADING.matcher(withoutFencedCode(page))
                    .results()
                    .forEach(heading -> {
                        String anchor = anchor(heading.group(1));
                        String unique = anchor;
                        for (int repeat = 1; !all.add(unique); repeat++) {
                            unique = anchor + "-" + repeat;
                        }
                    });
            anchors.put(page, all);
        }
        return anchors.get(page);
    }

    private static String anchor(String heading) {
        return heading.strip()
                .toLowerCase(Locale.ROOT)
                .replaceAll("]\\([^)]*\\)", "")
                .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                .replace(' ', '-');
    }

    private static String withoutFencedCode(Path page) throws IOException {
        return FENCED_CODE.matcher(Files.readString(page)).replaceAll("");
    }

    private static boolean isMarkdown(Path file) {
        return file.toString().endsWith(".md");
    }
}
