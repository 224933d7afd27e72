package io.leme.store.archive.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Where in S3 an archive is:
/// `s3://BUCKET/PREFIX?endpoint=URL&region=NAME&path-style=BOOLEAN&part-mib=N`.
///
/// @param prefix of all keys; empty, or ends with `/`
/// @param endpoint empty for that of AWS
/// @param pathStyle whether the bucket is named in the path of requests, and not in their host
/// @param partBytes the size of the parts of an upload
record S3Location(
        String bucket,
        String prefix,
        Optional<URI> endpoint,
        String region,
        boolean pathStyle,
        int partBytes) {
    private static final List<String> PARAMETERS =
            List.of("endpoint", "region", "path-style", "part-mib");

    /// What servers without regions expect in signatures.
    private static final String DEFAULT_REGION = "us-east-1";

    /// @param environment has AWS's variables, for what the query leaves out
    /// @throws IllegalArgumentException when the URL is malformed. The message does not quote it,
    ///   because it may have a secret.
    static S3Location parse(String text, Map<String, String> environment) {
        URI url = uri(text, "the URL");
        String bucket = Objects.requireNonNullElse(url.getAuthority(), "");
        if (!bucket.matches("[\\w.-]+") || url.getFragment() != null) {
            throw new IllegalArgumentException(
                    "expected s3://BUCKET/PREFIX; a server goes into ?endpoint=URL, and"
                            + " credentials into AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
        }
        Map<String, String> query = query(url);
        Optional<URI> endpoint =
                first(query, "endpoint")
                        .or(() -> first(environment, "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL"))
                        .map(S3Location::endpoint);
        String region =
                first(query, "region")
                        .or(() -> first(environment, "AWS_REGION", "AWS_DEFAULT_REGION"))
                        .or(() -> endpoint.map(_ -> DEFAULT_REGION))
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "the region is unknown: add ?region=NAME, or"
                                                + " set AWS_REGION"));
        boolean pathStyle =
                first(query, "path-style").map(S3Location::pathStyle).orElse(endpoint.isPresent());
        int partBytes =
                first(query, "part-mib").map(S3Location::partBytes).orElse(S3Upload.PART_BYTES);
        String path = url.getPath().replaceAll("^/+|/+$", "");
        return new S3Location(
                bucket, path.isEmpty() ? "" : path + "/", endpoint, region, pathStyle, partBytes);
    }

    private static URI uri(String text, String what) {
        try {
            return new URI(text);
        } catch (URISyntaxException malformed) {
            throw new IllegalArgumentException(what + " is malformed: " + malformed.getReason());
        }
    }

    private static Map<String, String> query(URI url) {
        Map<String, String> values = new HashMap<>();
        if (url.getRawQuery() == null) {
            return values;
        }
        for (String parameter : url.getRawQuery().split("&", -1)) {
            String[] parts = parameter.split("=", 2);
            if (parts.length < 2 || !PARAMETERS.contains(parts[0])) {
                throw new IllegalArgumentException(
                        "the query has \"%s\", but takes only values for %s"
                                .formatted(parts[0], String.join(", ", PARAMETERS)));
            }
            values.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
        }
        return values;
    }

    /// The first of these values that is not blank.
    static Optional<String> first(Map<String, String> values, String... names) {
        return Stream.of(names)
                .map(name -> values.getOrDefault(name, ""))
                .filter(value -> !value.isBlank())
                .findFirst();
    }

    static URI endpoint(String text) {
        URI url = uri(text, "the endpoint");
        boolean web = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
        if (!web || url.getHost() == null || url.getUserInfo() != null) {
            throw new IllegalArgumentException("the endpoint is not http[s]://HOST[:PORT]");
        }
        return url;
    }

    private static boolean pathStyle(String text) {
        return switch (text) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("path-style is not true or false");
        };
    }

    /// S3 takes no part below 5 MiB.
    private static int partBytes(String text) {
        int mib = text.matches("\\d{1,3}") ? Integer.parseInt(text) : 0;
        if (mib < 5 || mib > 512) {
            throw new IllegalArgumentException("part-mib is not a number from 5 to 512");
        }
        return mib << 20;
    }

    @Override
    public String toString() {
        return "s3://" + bucket + "/" + prefix;
    }
}
