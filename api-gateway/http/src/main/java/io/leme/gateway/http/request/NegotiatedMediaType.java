package io.leme.gateway.http.request;

import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.RouteErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The encoding and representation negotiated from the `Accept` header.
///
/// @param encoding of the response body
/// @param representation the requested representation of the objects
public record NegotiatedMediaType(Encoding encoding, Representation representation) {
    private static final String META_GROUP = "meta.k8s.io";
    private static final Set<String> META_VERSIONS = Set.of("v1", "v1beta1");

    /// The kind of response that the header is matched against.
    public enum ResponseKind {
        /// An object with metadata.
        OBJECT,
        /// A list of objects.
        LIST,
        /// A stream of watch events.
        STREAM,
        /// An object without metadata, such as a review.
        NO_METADATA
    }

    /// Encodings of response bodies.
    public enum Encoding {
        JSON("application/json"),
        YAML("application/yaml"),
        PROTOBUF("application/vnd.kubernetes.protobuf");

        private final String mediaType;

        Encoding(String mediaType) {
            this.mediaType = mediaType;
        }

        /// For the `Content-Type` header.
        public String mediaType() {
            return mediaType;
        }
    }

    /// Selects the first media range of the header that the gateway can serve.
    ///
    /// @param hasProtobuf whether the response can be encoded as protobuf
    /// @throws io.leme.machinery.meta.status.ApiException NotAcceptable if there is none
    public static NegotiatedMediaType negotiate(
            String acceptHeader, ResponseKind kind, boolean hasProtobuf) {
        List<Encoding> encodings = encodings(kind, hasProtobuf);
        List<String> offered = encodings.stream().map(Encoding::mediaType).toList();
        List<MediaRange> ranges = MediaRange.parse(acceptHeader);
        if (hasProtobuf && ranges.stream().noneMatch(range -> isRouted(range, offered))) {
            throw RouteErrors.notAcceptable(offered);
        }
        for (MediaRange range : ranges) {
            for (Encoding encoding : encodings) {
                Optional<Representation> form = form(range, kind);
                boolean fits = form.isPresent() && fits(encoding, form.get());
                if (range.accepts(encoding.mediaType()) && fits) {
                    return new NegotiatedMediaType(encoding, form.get());
                }
            }
        }
        // kube-apiserver names protobuf also for custom kinds.
        throw ApiErrors.notAcceptable(
                encodings(kind, true).stream().map(Encoding::mediaType).toList());
    }

    /// The router of built-in kinds in kube-apiserver knows no wildcard but `*/*`.
    private static boolean isRouted(MediaRange range, List<String> offered) {
        return range.type().equals("*") || offered.contains(range.type() + "/" + range.subtype());
    }

    private static List<Encoding> encodings(ResponseKind kind, boolean hasProtobuf) {
        List<Encoding> encodings = new ArrayList<>(List.of(Encoding.JSON));
        if (kind != ResponseKind.STREAM) {
            encodings.add(Encoding.YAML);
        }
        if (hasProtobuf) {
            encodings.add(Encoding.PROTOBUF);
        }
        return encodings;
    }

    /// Tables and `v1beta1` metadata have no protobuf encoding.
    private static boolean fits(Encoding encoding, Representation form) {
        return encoding != Encoding.PROTOBUF
                || switch (form) {
                    case Representation.Plain _ -> true;
                    case Representation.Metadata(String version) -> version.equals("v1");
                    case Representation.Table _ -> false;
                };
    }

    private static Optional<Representation> form(MediaRange range, ResponseKind kind) {
        String as = range.parameter("as");
        String version = range.parameter("v");
        if (as.isEmpty()) {
            return Optional.of(new Representation.Plain());
        }
        boolean isMeta = range.parameter("g").equals(META_GROUP) && META_VERSIONS.contains(version);
        if (!isMeta || kind == ResponseKind.NO_METADATA) {
            return Optional.empty();
        }
        return switch (as) {
            case "Table" -> Optional.of(new Representation.Table(version));
            case "PartialObjectMetadata" ->
                    kind == ResponseKind.LIST
                            ? Optional.empty()
                            : Optional.of(new Representation.Metadata(version));
            case "PartialObjectMetadataList" ->
                    kind == ResponseKind.LIST
                            ? Optional.of(new Representation.Metadata(version))
                            : Optional.empty();
            default -> Optional.empty();
        };
    }
}
