package io.leme.gateway.keys.rest;

import com.google.protobuf.ByteString;
import io.leme.gateway.http.Request;
import io.leme.gateway.keys.space.KeyCaller;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.store.Operations;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.GoText;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.Compare.CompareResult;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// `If-Match` and `If-None-Match`, as in RFC 9110. The tag of a key is the revision of its last
/// change. A key that does not exist has the revision 0, and matches no tag.
record RestConditions(Optional<Tags> match, Optional<Tags> noneMatch) {
    /// An element of a list, with the commas after it. A revision needs no quotes.
    private static final Pattern TAG =
            Pattern.compile(
                    "\\G[ \t,]*+(?:(\\*)|(W/)?\"([^\"]*+)\"|([0-9]{1,18}))[ \t]*+(?:,[ \t,]*+|$)");

    /// A revision that no key has.
    private static final long NO_REVISION = -1;

    /// The revisions that a field names.
    ///
    /// @param any whether it has `*`
    record Tags(boolean any, Set<Long> revisions) {
        boolean match(long revision) {
            return revision > 0 && (any || revisions.contains(revision));
        }
    }

    static boolean isIn(Request request) {
        return !request.headers("if-match").isEmpty()
                || !request.headers("if-none-match").isEmpty();
    }

    /// @throws ApiException BadRequest
    static RestConditions of(Request request) {
        return new RestConditions(
                tags(request.headers("if-match"), false),
                tags(request.headers("if-none-match"), true));
    }

    static String etag(long revision) {
        return "\"" + revision + "\"";
    }

    /// @param weak whether weak tags count, which proxies make of those that they compress
    private static Optional<Tags> tags(List<String> fields, boolean weak) {
        boolean any = false;
        Set<Long> revisions = new HashSet<>();
        for (String field : fields) {
            Matcher tag = TAG.matcher(field);
            do {
                if (!tag.find()) {
                    throw ApiErrors.badRequest(
                            "a condition must be * or revisions such as \"7\", not "
                                    + GoText.quoted(field));
                }
                any |= tag.group(1) != null;
                Optional.ofNullable(tag.group(tag.group(3) == null ? 4 : 3))
                        .filter(_ -> weak || tag.group(2) == null)
                        .flatMap(RestTarget::whole)
                        .ifPresent(revisions::add);
            } while (tag.end() < field.length());
        }
        return fields.isEmpty() ? Optional.empty() : Optional.of(new Tags(any, revisions));
    }

    /// Decides about a read.
    ///
    /// @throws ApiException PreconditionFailed
    boolean isNotModified(KeyValue kv, KeyCaller caller) {
        if (match.filter(tags -> !tags.match(kv.getModRevision())).isPresent()) {
            throw failed(kv.getKey(), kv.getModRevision(), caller);
        }
        return noneMatch.filter(tags -> tags.match(kv.getModRevision())).isPresent();
    }

    /// Runs a write if the conditions hold. It compares with one matching revision at a time,
    /// because a transaction has no "or", and tries again if the key is at another matching one.
    ///
    /// @throws ApiException PreconditionFailed
    NamespaceKeys.Result write(
            ByteString key, RequestOp write, NamespaceKeys keys, KeyCaller caller) {
        if (match.isEmpty() && noneMatch.isEmpty()) {
            return keys.run(write, caller);
        }
        RangeRequest read = RangeRequest.newBuilder().setKey(key).setKeysOnly(true).build();
        Compare condition = first(key);
        while (true) {
            var txn =
                    TxnRequest.newBuilder()
                            .addCompare(condition)
                            .addSuccess(write)
                            .addFailure(Operations.of(read));
            NamespaceKeys.Result result = keys.run(Operations.of(txn.build()), caller);
            TxnResponse response = result.response().getResponseTxn();
            if (response.getSucceeded()) {
                return new NamespaceKeys.Result(response.getResponses(0), result.revision());
            }
            long current =
                    Operations.first(response.getResponses(0).getResponseRange())
                            .map(KeyValue::getModRevision)
                            .orElse(0L);
            if (!holdAt(current)) {
                throw failed(key, current, caller);
            }
            condition = Operations.modRevision(key, CompareResult.EQUAL, current);
        }
    }

    /// The comparison to try first, which is the only one for a single tag.
    private Compare first(ByteString key) {
        if (noneMatch.isEmpty() && match.filter(Tags::any).isPresent()) {
            return Operations.modRevision(key, CompareResult.GREATER, 0);
        }
        long revision =
                match.map(Tags::revisions).orElse(Set.of(0L)).stream()
                        .filter(this::holdAt)
                        .findAny()
                        .orElse(NO_REVISION);
        return Operations.modRevision(key, CompareResult.EQUAL, revision);
    }

    private boolean holdAt(long revision) {
        return match.map(tags -> tags.match(revision)).orElse(true)
                && !noneMatch.map(tags -> tags.match(revision)).orElse(false);
    }

    private static ApiException failed(ByteString key, long current, KeyCaller caller) {
        if (current > 0) {
            caller.exchange().addResponseField("etag", etag(current));
        }
        return ApiErrors.of(
                StatusReason.PRECONDITION_FAILED,
                "the condition has failed: key %s %s"
                        .formatted(
                                GoText.quoted(key.toStringUtf8()),
                                current > 0 ? "is at revision " + current : "does not exist"));
    }
}
