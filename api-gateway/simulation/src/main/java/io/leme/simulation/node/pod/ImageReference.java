package io.leme.simulation.node.pod;

import io.leme.machinery.meta.status.GoText;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The grammar of the names of images, as the Go module `distribution/reference` has it. The
/// repetitions are possessive, so that a long name can't overflow the stack.
final class ImageReference {
    private static final String LABEL = "[a-zA-Z0-9]++(?:-++[a-zA-Z0-9]++)*+";
    private static final String REGISTRY =
            "(?:" + LABEL + "(?:\\." + LABEL + ")*+|\\[[a-fA-F0-9:]++\\])(?::[0-9]++)?";
    private static final String PATH = "[a-z0-9]++(?:(?:__|[._/]|-++)[a-z0-9]++)*+";
    private static final String TAG = "\\w[\\w.-]{0,127}+";
    private static final String ALGORITHM =
            "[A-Za-z][A-Za-z0-9]*+(?:[-_+.][A-Za-z][A-Za-z0-9]*+)*+";
    private static final Pattern REFERENCE =
            Pattern.compile(
                    "(?:%s/)?(%s)(?::%s)?(?:@(%s):(\\p{XDigit}{32,}+))?"
                            .formatted(REGISTRY, PATH, TAG, ALGORITHM));
    private static final Pattern IMAGE_ID = Pattern.compile("[a-f0-9]{64}");
    private static final Map<String, Integer> DIGEST_CHARS =
            Map.of("sha256", 64, "sha384", 96, "sha512", 128);
    private static final int MAX_PATH_CHARS = 255;
    private static final String DOCKER_HUB = "docker.io";

    private ImageReference() {}

    /// The message of `InvalidImageName`; empty if the name is valid.
    static Optional<String> problem(String image) {
        return parseError(image)
                .map(why ->
                        ("Failed to apply default image tag %1$s: couldn't parse image"
                                        + " name %1$s: %2$s")
                                .formatted(GoText.quoted(image), why));
    }

    private static Optional<String> parseError(String image) {
        if (IMAGE_ID.matcher(image).matches()) {
            return Optional.of(
                    "invalid repository name (%s), cannot specify 64-byte hexadecimal strings"
                            .formatted(image));
        }
        String full = withRegistry(image);
        String repository = full.substring(full.indexOf('/') + 1).split(":", 2)[0];
        if (!isLowerCase(repository)) {
            return Optional.of(
                    "invalid reference format: repository name (%s) must be lowercase"
                            .formatted(repository));
        }
        Matcher parts = REFERENCE.matcher(full);
        if (!parts.matches()) {
            return Optional.of(
                    REFERENCE.matcher(full.toLowerCase(Locale.ROOT)).matches()
                            ? "repository name must be lowercase"
                            : "invalid reference format");
        }
        if (parts.group(1).length() > MAX_PATH_CHARS) {
            return Optional.of(
                    "repository name must not be more than " + MAX_PATH_CHARS + " characters");
        }
        return parts.group(2) == null
                ? Optional.empty()
                : digestError(parts.group(2), parts.group(3));
    }

    /// Completes a short name of Docker Hub, such as `nginx`.
    private static String withRegistry(String image) {
        int slash = image.indexOf('/');
        String first = image.substring(0, Math.max(slash, 0));
        boolean named =
                first.equals("localhost")
                        || first.contains(".")
                        || first.contains(":")
                        || !isLowerCase(first);
        if (named && !first.equals(DOCKER_HUB) && !first.equals("index." + DOCKER_HUB)) {
            return image;
        }
        String path = named ? image.substring(slash + 1) : image;
        return DOCKER_HUB + (path.contains("/") ? "/" : "/library/") + path;
    }

    private static Optional<String> digestError(String algorithm, String hex) {
        Integer chars = DIGEST_CHARS.get(algorithm);
        if (chars == null && isLowerCase(algorithm)) {
            return Optional.of("unsupported digest algorithm");
        }
        if (chars != null && chars != hex.length()) {
            return Optional.of("invalid checksum digest length");
        }
        return isLowerCase(algorithm + hex)
                ? Optional.empty()
                : Optional.of("invalid checksum digest format");
    }

    private static boolean isLowerCase(String text) {
        return text.equals(text.toLowerCase(Locale.ROOT));
    }
}
