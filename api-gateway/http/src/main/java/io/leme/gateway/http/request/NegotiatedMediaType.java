package io.leme.gateway.http.request;

import io.leme.machinery.codec.BodyFormat;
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
public record NegotiatedMediaType(BodyFormat encoding, Representation representation) {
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

    /// Selects the first media range of the header that the gateway can serve.
    ///
    /// @param hasProtobuf whether the response can be encoded as protobuf
    /// @throws io.leme.machinery.meta.status.ApiException NotAcceptable if there is none
    public static NegotiatedMediaType negotiate(
            String acceptHeader, ResponseKind kind, boolean hasProtobuf) {
        List<BodyFormat> encodings = encodings(kind, hasProtobuf);
        List<String> offered = encodings.stream().map(BodyFormat::mediaType).toList();
        List<MediaRange> ranges = MediaRange.parse(acceptHeader);
        if (hasProtobuf && ranges.stream().noneMatch(range -> isRouted(range, offered))) {
            throw RouteErrors.notAcceptable(offered);
        }
        for (MediaRange range : ranges) {
            for (BodyFormat encoding : encodings) {
                Optional<Representation> form = form(range, kind);
                boolean fits = form.isPresent() && fits(encoding, form.get());
                if (range.accepts(encoding.mediaType()) && fits) {
                    return new NegotiatedMediaType(encoding, form.get());
                }
            }
        }
        // kube-apiserver names protobuf also for custom kinds.
        throw ApiErrors.notAcceptable(
                encodings(kind, true).stream().map(BodyFormat::mediaType).toList());
    }

    /// The router of built-in kinds in kube-apiserver knows no wildcard but `*/*`.
    private static boolean isRouted(MediaRange range, List<String> offered) {
        return range.type().equals("*") || offered.contains(range.type() + "/" + range.subtype());
    }

    private static List<BodyFormat> encodings(ResponseKind kind, boolean hasProtobuf) {
        List<BodyFormat> encodings = new ArrayList<>(List.of(BodyFormat.JSON));
        if (kind != ResponseKind.STREAM) {
            encodings.add(BodyFormat.YAML);
        }
        if (hasProtobuf) {
            encodings.add(BodyFormat.PROTOBUF);
        }
        return encodings;
    }

    /// Tables and `v1beta1` metadata have no protobuf encoding.
    private static boolean fits(BodyFormat encoding, Representation form) {
        return encoding != BodyFormat.PROTOBUF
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
