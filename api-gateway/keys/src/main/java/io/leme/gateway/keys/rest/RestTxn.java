package io.leme.gateway.keys.rest;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.leme.client.error.ErrorReason;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.keys.space.KeyRequest;
import io.leme.gateway.keys.space.KeyRight;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.registry.memory.StrictField;
import io.leme.machinery.codec.TreeCost;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// `/txn/NAMESPACE`: conditions, and the operations for either outcome, in one revision.
final class RestTxn {
    private static final Map<String, Compare.CompareResult> RELATIONS =
            new TreeMap<>(
                    Map.of(
                            "=",
                            Compare.CompareResult.EQUAL,
                            "!=",
                            Compare.CompareResult.NOT_EQUAL,
                            "<",
                            Compare.CompareResult.LESS,
                            ">",
                            Compare.CompareResult.GREATER));

    private static final JsonMapper STRICT =
            JsonMapper.builder()
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .build();

    /// The store has a lower limit, unless it is configured otherwise.
    private static final int MAX_OPERATIONS = 4096;

    private RestTxn() {}

    static KeyRequest decode(RestTarget target, Request request) {
        target.allow();
        byte[] body = request.body().get();
        RequestMemory.charge(TreeCost.ofText(body.length) + TreeCost.ofRequestJson(body));
        List<String> errors = new ArrayList<>();
        // The start of a detail quotes the value, which audit events must not have.
        StrictField root =
                new StrictField(
                                "",
                                parse(body),
                                error ->
                                        errors.add(
                                                error.field()
                                                        + error.detail()
                                                                .replaceFirst("(?s).*: ", ": ")))
                        .only("if", "then", "else");
        var txn = TxnRequest.newBuilder();
        list(root.at("if")).forEach(each -> txn.addCompare(condition(each)));
        list(root.at("then")).forEach(each -> txn.addSuccess(operation(each)));
        list(root.at("else")).forEach(each -> txn.addFailure(operation(each)));
        if (!errors.isEmpty()) {
            throw ApiErrors.badRequest("the transaction is invalid: " + errors.getFirst());
        }
        RequestOp operation = Operations.of(txn.build());
        return new KeyRequest(
                KeyRight.of(operation), (keys, caller) -> reply(keys.run(operation, caller)));
    }

    private static Reply reply(NamespaceKeys.Result result) {
        TxnResponse response = result.response().getResponseTxn();
        long bytes =
                KeyJson.encodingBytes(
                        response.getResponsesList().stream()
                                .flatMap(each -> each.getResponseRange().getKvsList().stream()));
        try {
            RequestMemory.charge(bytes);
        } catch (ApiException refused) {
            throw ApiErrors.timeout("the transaction has run, but " + refused.status().message());
        }
        return KeyJson.reply(json ->
                json.flag("succeeded", response.getSucceeded())
                        .number("revision", result.revision())
                        .objects(
                                "results",
                                response.getResponsesList(),
                                each ->
                                        item -> {
                                            if (each.hasResponseRange()) {
                                                item.objects(
                                                        "items",
                                                        each.getResponseRange().getKvsList(),
                                                        kv -> found -> found.keyValue(kv, true));
                                            } else if (each.hasResponseDeleteRange()) {
                                                item.number(
                                                        "deleted",
                                                        each.getResponseDeleteRange().getDeleted());
                                            }
                                        }));
    }

    /// The parser's message would quote values.
    private static JsonNode parse(byte[] body) {
        if (!UnsafeByteOperations.unsafeWrap(body).isValidUtf8()) {
            throw ApiErrors.badRequest("the body must be UTF-8; send other bytes in base64");
        }
        try {
            JsonNode tree = STRICT.readTree(body);
            if (tree != null && tree.isObject()) {
                return tree;
            }
        } catch (IOException _) {
            // Reported below.
        }
        throw ApiErrors.badRequest("the body must be one JSON object, without repeated fields");
    }

    private static List<StrictField> list(StrictField field) {
        if (field.isPresent() && !field.value().isArray()) {
            field.forbidden("must be a list");
            return List.of();
        }
        if (field.value().size() > MAX_OPERATIONS) {
            throw KeyErrors.of(ErrorReason.TOO_MANY_OPERATIONS);
        }
        return IntStream.range(0, field.value().size())
                .mapToObj(i ->
                        new StrictField(
                                field.path() + "[" + i + "]",
                                field.value().path(i),
                                field.errors()))
                .toList();
    }

    private static Compare condition(StrictField field) {
        field.only(
                "key",
                "keyBase64",
                "is",
                "value",
                "valueBase64",
                "modRevision",
                "createRevision",
                "version",
                "lease");
        Compare.Builder compare = Compare.newBuilder().setKey(key(field));
        Compare.CompareResult relation =
                RELATIONS.get(field.at("is").isPresent() ? field.at("is").text() : "=");
        if (relation == null) {
            field.at("is").invalid("must be one of " + String.join(" ", RELATIONS.keySet()));
        } else {
            compare.setResult(relation);
        }
        switch (oneOf(
                field,
                "value",
                "valueBase64",
                "modRevision",
                "createRevision",
                "version",
                "lease")) {
            case "modRevision" ->
                    compare.setTarget(Compare.CompareTarget.MOD)
                            .setModRevision(field.at("modRevision").integer().orElse(0L));
            case "createRevision" ->
                    compare.setTarget(Compare.CompareTarget.CREATE)
                            .setCreateRevision(field.at("createRevision").integer().orElse(0L));
            case "version" ->
                    compare.setTarget(Compare.CompareTarget.VERSION)
                            .setVersion(field.at("version").integer().orElse(0L));
            case "lease" -> compare.setTarget(Compare.CompareTarget.LEASE).setLease(lease(field));
            default ->
                    compare.setTarget(Compare.CompareTarget.VALUE).setValue(bytes(field, "value"));
        }
        return compare.build();
    }

    private static RequestOp operation(StrictField field) {
        String verb = oneOf(field.only("put", "get", "delete"), "put", "get", "delete");
        StrictField arguments = field.at(verb);
        if (verb.equals("put")) {
            arguments.only("key", "keyBase64", "value", "valueBase64", "lease");
            String _ = oneOf(arguments, "value", "valueBase64");
            return Operations.put(key(arguments), bytes(arguments, "value"), lease(arguments));
        }
        String[] names = {"key", "keyBase64", "prefix", "prefixBase64", "all"};
        if (oneOf(arguments.only(names), names).startsWith("key")) {
            ByteString key = bytes(arguments, "key");
            return verb.equals("get") ? Operations.get(key) : Operations.delete(key);
        }
        ByteString prefix = bytes(arguments, "prefix");
        StrictField all = arguments.at("all");
        if (all.isPresent() && !all.value().booleanValue()) {
            all.invalid("must be true");
        }
        return verb.equals("get")
                ? Operations.of(Operations.prefix(prefix).build())
                : RestKeys.deletion(prefix, all.isPresent());
    }

    /// The name of the one field of these that an object has.
    private static String oneOf(StrictField field, String... names) {
        List<String> present = Stream.of(names).filter(name -> field.at(name).isPresent()).toList();
        if (present.size() != 1) {
            field.required("exactly one of " + String.join(", ", names));
        }
        return present.isEmpty() ? names[0] : present.getFirst();
    }

    private static ByteString key(StrictField field) {
        String _ = oneOf(field, "key", "keyBase64");
        return bytes(field, "key");
    }

    private static ByteString bytes(StrictField parent, String name) {
        StrictField encoded = parent.at(name + KeyJson.BASE64);
        String text = parent.at(name).text();
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            parent.at(name).invalid("must be valid Unicode, without half of a surrogate pair");
        }
        try {
            return encoded.isPresent()
                    ? ByteString.copyFrom(Base64.getDecoder().decode(encoded.text()))
                    : ByteString.copyFromUtf8(text);
        } catch (IllegalArgumentException _) {
            encoded.invalid("must be base64");
            return ByteString.EMPTY;
        }
    }

    private static long lease(StrictField parent) {
        StrictField field = parent.at("lease");
        Optional<Long> id = field.isPresent() ? KeyJson.leaseId(field.text()) : Optional.of(0L);
        if (id.isEmpty()) {
            field.invalid("must be the hexadecimal ID of a lease");
        }
        return id.orElse(0L);
    }
}
