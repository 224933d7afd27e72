package io.leme.store.archive.bucket;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Opens the bucket that a URL names.
public final class Buckets {
    private static final Pattern SCHEME = Pattern.compile("([A-Za-z][A-Za-z0-9+.-]*):/.*");

    private Buckets() {}

    /// Reads and writes nothing, so it succeeds while the bucket can't be reached.
    ///
    /// @param url the path of a folder, `file:///PATH` or `s3://BUCKET/PREFIX`
    /// @throws IllegalArgumentException when the URL is malformed
    public static Bucket open(String url) {
        return open(url, System.getenv());
    }

    /// The same, with AWS's variables from `environment`.
    public static Bucket open(String url, Map<String, String> environment) {
        return open(url, environment, false);
    }

    private static Bucket open(String url, Map<String, String> environment, boolean failsFast) {
        if (url.isBlank()) {
            throw new IllegalArgumentException("the URL is empty");
        }
        Matcher scheme = SCHEME.matcher(url);
        if (!scheme.matches()) {
            return new FolderBucket(Path.of(url));
        }
        return switch (scheme.group(1)) {
            case "file" -> new FolderBucket(folder(url));
            case "s3" -> S3Bucket.open(url, environment, failsFast);
            default ->
                    throw new IllegalArgumentException(
                            ("expected a folder, file:///PATH or s3://BUCKET/PREFIX, but"
                                            + " the scheme is ")
                                    + scheme.group(1));
        };
    }

    /// As [#open(String)], for a member. Its requests fail after seconds instead of minutes, so
    /// that an outage shows in its log and its metrics. Its next round makes them again.
    public static Bucket openFailingFast(String url) {
        return open(url, System.getenv(), true);
    }

    private static Path folder(String url) {
        try {
            return Path.of(URI.create(url));
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException(
                    "expected file:///PATH: " + malformed.getMessage(), malformed);
        }
    }
}
