import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Runs while building, as a single source file: takes the descriptions of the Kubernetes API out
/// of the Javadoc that protoc has generated, and writes them as properties. The keys are the full
/// names of protobuf messages and fields.
///
/// Arguments: the jar with the generated sources, and the file to write. Stable API versions only.
final class DescriptionExtraction {
    private static final String INTERFACE = "// @@protoc_insertion_point(interface_extends:";
    private static final String MESSAGE = "* Protobuf type {@code ";
    private static final Pattern FIELD = Pattern.compile("\\* <code>.* (\\w+) = \\d+.*");
    private static final Pattern ENTITY = Pattern.compile("&#(\\d+);");

    private final Map<String, String> descriptions = new TreeMap<>();
    private final List<String> comment = new ArrayList<>();
    private boolean inComment;

    /// The message whose interface is being read. Empty within its class, which repeats the
    /// comments.
    private String message = "";

    private DescriptionExtraction() {}

    public static void main(String[] arguments) throws IOException {
        var extraction = new DescriptionExtraction();
        try (var jar = new ZipFile(arguments[0])) {
            for (ZipEntry entry : jar.stream().toList()) {
                String name = entry.getName();
                if (name.endsWith(".java") && !name.contains("alpha") && !name.contains("beta")) {
                    byte[] source = jar.getInputStream(entry).readAllBytes();
                    new String(source, StandardCharsets.UTF_8)
                            .lines()
                            .map(String::strip)
                            .forEach(extraction::read);
                }
            }
        }
        extraction.write(Path.of(arguments[1]));
    }

    private void read(String line) {
        if (line.startsWith(INTERFACE)) {
            message = line.substring(INTERFACE.length(), line.length() - 1);
        } else if (!message.isEmpty()) {
            readJavadoc(line);
        }
    }

    private void readJavadoc(String line) {
        if (line.equals("/**")) {
            comment.clear();
        } else if (line.equals("* <pre>") || line.equals("* </pre>")) {
            inComment = !inComment;
        } else if (inComment) {
            comment.add(line.substring(Math.min(2, line.length())));
        } else if (line.startsWith(MESSAGE)) {
            descriptions.put(message, text());
            message = "";
        } else {
            var field = FIELD.matcher(line);
            if (field.matches()) {
                descriptions.computeIfAbsent(message + "." + field.group(1), _ -> text());
            }
        }
    }

    /// Joins the lines of the comment, except for lists and examples. Markers and what follows
    /// `---` are left out, because they address the authors of Kubernetes.
    private String text() {
        var text = new StringBuilder();
        for (String line : comment) {
            String words = line.strip();
            if (words.startsWith("---")) {
                break;
            }
            if (words.isEmpty()) {
                text.append("\n\n");
            } else if (!words.startsWith("+") && !words.startsWith("TODO")) {
                boolean ownLine =
                        !line.equals(words) || line.startsWith("- ") || line.startsWith("* ");
                text.append(ownLine ? '\n' : ' ').append(line);
            }
        }
        return unescaped(text.toString().replace("\n\n ", "\n\n").strip());
    }

    private static String unescaped(String html) {
        return ENTITY.matcher(html)
                .replaceAll(each -> "\\" + Character.toString(Integer.parseInt(each.group(1))))
                .replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&amp;", "&");
    }

    private void write(Path target) throws IOException {
        descriptions.values().removeIf(String::isEmpty);
        if (descriptions.isEmpty()) {
            throw new IOException(
                    "the sources have no descriptions in the form that protoc writes");
        }
        List<String> lines = new ArrayList<>();
        descriptions.forEach((name, text) ->
                lines.add(name + "=" + text.replace("\\", "\\\\").replace("\n", "\\n")));
        // A newer file would make a new jar, which outdates the AOT cache and the other modules.
        if (!Files.exists(target) || !Files.readAllLines(target).equals(lines)) {
            Files.createDirectories(target.toAbsolutePath().getParent());
            Files.write(target, lines);
        }
    }
}
