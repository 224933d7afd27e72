package io.leme.gateway.keys.rest;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.leme.common.syntax.GoDuration;
import io.leme.gateway.http.Request;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.GoText;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The path and the query of a request. Both are decoded to bytes, once, because keys are any
/// bytes.
///
/// @param name what follows the namespace and its slash; empty for a collection
/// @param parameters all values of each
public record RestTarget(
        Root root, String namespace, ByteString name, Map<String, List<ByteString>> parameters) {
    /// The filters read it.
    private static final String TIMEOUT = "timeout";

    /// The first segment of a path.
    enum Root {
        KV("/kv"),
        TXN("/txn"),
        LEASES("/leases"),
        LOCKS("/locks");

        private final String path;

        Root(String path) {
            this.path = path;
        }
    }

    public static boolean isFor(Request request) {
        return rootOf(request.target()).isPresent();
    }

    static RestTarget of(Request request) {
        String target = request.target();
        Root root = rootOf(target).orElseThrow();
        int query = target.indexOf('?');
        String[] segments = (query < 0 ? target : target.substring(0, query)).split("/", 4);
        Map<String, List<ByteString>> parameters = new LinkedHashMap<>();
        for (String parameter :
                query < 0
                        ? new String[0]
                        : target.substring(query + 1).replace('+', ' ').split("&", -1)) {
            String[] parts = parameter.split("=", 2);
            if (!parameter.isEmpty()) {
                parameters
                        .computeIfAbsent(decode(parts[0]).toStringUtf8(), _ -> new ArrayList<>())
                        .add(parts.length > 1 ? decode(parts[1]) : ByteString.EMPTY);
            }
        }
        return new RestTarget(
                root,
                segments.length > 2 ? decode(segments[2]).toStringUtf8() : "",
                segments.length > 3 ? decode(segments[3]) : ByteString.EMPTY,
                parameters);
    }

    /// The key in the path, or else in the parameter `key`, which can name those that clients and
    /// proxies would change in a path.
    Optional<ByteString> key() {
        return name.isEmpty() ? bytes("key") : Optional.of(name);
    }

    /// @throws ApiException BadRequest for another parameter, and for one that is repeated
    void allow(String... names) {
        parameters.forEach((given, values) -> {
            if (!(given.equals(TIMEOUT) || List.of(names).contains(given))
                    || (given.equals("key") && !name.isEmpty())) {
                throw ApiErrors.badRequest(
                        "unknown parameter %s; this request has %s"
                                .formatted(
                                        GoText.quoted(given),
                                        Stream.concat(Stream.of(names), Stream.of(TIMEOUT))
                                                .filter(each -> !each.equals(given))
                                                .collect(Collectors.joining(", "))));
            }
            if (values.size() > 1) {
                throw ApiErrors.badRequest("the parameter %s is repeated".formatted(given));
            }
        });
    }

    Optional<ByteString> bytes(String parameter) {
        return Optional.ofNullable(parameters.get(parameter)).map(List::getFirst);
    }

    /// Whether a flag is set, without a check of its value.
    boolean isSet(String parameter) {
        return text(parameter)
                .filter(value -> !value.equals("0") && !value.equals("false"))
                .isPresent();
    }

    boolean flag(String parameter) {
        return parsed(
                        parameter,
                        "1, true, 0 or false",
                        value ->
                                Optional.of(isSet(parameter))
                                        .filter(_ ->
                                                List.of("", "1", "true", "0", "false")
                                                        .contains(value)))
                .orElse(false);
    }

    /// 0 if it is absent.
    long number(String parameter) {
        return parsed(parameter, "a whole number from 0 on", RestTarget::whole).orElse(0L);
    }

    /// A number without a unit is seconds.
    Optional<Duration> duration(String parameter) {
        return parsed(
                parameter,
                "a duration such as 10s",
                value ->
                        GoDuration.parse(whole(value).isPresent() ? value + "s" : value)
                                .filter(each -> !each.isNegative()));
    }

    /// The parameter `ttl` in whole seconds, rounded up.
    Optional<Long> ttlSeconds() {
        return duration("ttl")
                .map(ttl -> {
                    if (ttl.isZero() || parameters.containsKey("lease")) {
                        throw ApiErrors.badRequest("ttl must be above 0, and excludes lease");
                    }
                    return ttl.plusNanos(999_999_999).toSeconds();
                });
    }

    /// The parameter `lease`; 0 if it is absent.
    long lease() {
        return parsed("lease", "the hexadecimal ID of a lease", KeyJson::leaseId).orElse(0L);
    }

    static Optional<Long> whole(String text) {
        return text.matches("[0-9]{1,18}") ? Optional.of(Long.parseLong(text)) : Optional.empty();
    }

    private Optional<String> text(String parameter) {
        return bytes(parameter).map(ByteString::toStringUtf8);
    }

    private <T> Optional<T> parsed(
            String parameter, String expected, Function<String, Optional<T>> parser) {
        return text(parameter)
                .map(value ->
                        parser.apply(value)
                                .orElseThrow(() ->
                                        ApiErrors.badRequest(
                                                "the parameter %s must be %s, not %s"
                                                        .formatted(
                                                                parameter,
                                                                expected,
                                                                GoText.quoted(value)))));
    }

    private static Optional<Root> rootOf(String target) {
        for (Root root : Root.values()) {
            int end = root.path.length();
            if (target.startsWith(root.path)
                    && (target.length() == end
                            || target.charAt(end) == '/'
                            || target.charAt(end) == '?')) {
                return Optional.of(root);
            }
        }
        return Optional.empty();
    }

    /// The HTTP engine has refused invalid escapes, and has read each other byte as one character.
    private static ByteString decode(String text) {
        var bytes = new ByteArrayOutputStream(text.length());
        for (int i = 0; i < text.length(); i++) {
            boolean escape =
                    text.charAt(i) == '%'
                            && i + 2 < text.length()
                            && HexFormat.isHexDigit(text.charAt(i + 1))
                            && HexFormat.isHexDigit(text.charAt(i + 2));
            bytes.write(escape ? HexFormat.fromHexDigits(text, i + 1, i + 3) : text.charAt(i));
            i += escape ? 2 : 0;
        }
        return UnsafeByteOperations.unsafeWrap(bytes.toByteArray());
    }
}
