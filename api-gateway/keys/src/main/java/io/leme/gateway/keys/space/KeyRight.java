package io.leme.gateway.keys.space;

import com.google.protobuf.ByteString;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Selectors;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.keys.store.Operations;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RequestOp;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/// A verb on `keys.kv.leme.io` that a call needs.
///
/// @param name the key, for rules with `resourceNames`; empty for a range, and for a key that no
///   rule could name
public record KeyRight(String verb, String name) {
    public static final GroupVersionResource RESOURCE =
            new GroupVersionResource("kv.leme.io", "v1", "keys");

    public static final KeyRight GET = new KeyRight("get", "");
    public static final KeyRight LIST = new KeyRight("list", "");
    public static final KeyRight WATCH = new KeyRight("watch", "");
    public static final KeyRight UPDATE = new KeyRight("update", "");
    public static final KeyRight DELETE = new KeyRight("delete", "");
    public static final KeyRight DELETE_COLLECTION = new KeyRight("deletecollection", "");

    /// To wait for a lock is to do all this with the keys of its queue.
    public static final List<KeyRight> TO_LOCK = List.of(UPDATE, LIST, WATCH, DELETE);

    /// Names are in audit events and in errors.
    private static final int MAX_NAME_BYTES = 1024;

    /// The same verb on one key.
    public KeyRight on(ByteString key) {
        return new KeyRight(
                verb, key.size() <= MAX_NAME_BYTES && key.isValidUtf8() ? key.toStringUtf8() : "");
    }

    /// All that an operation needs in either branch, as in etcd: a comparison and a previous value
    /// count as reads. A write comes first, because audit events and metrics name only that one.
    public static List<KeyRight> of(RequestOp operation) {
        SequencedSet<KeyRight> rights = new LinkedHashSet<>();
        Operations.forEach(
                operation,
                each -> {
                    switch (each.getRequestCase()) {
                        case REQUEST_RANGE ->
                                rights.add(
                                        toRead(
                                                each.getRequestRange().getKey(),
                                                each.getRequestRange().getRangeEnd()));
                        case REQUEST_PUT -> {
                            PutRequest put = each.getRequestPut();
                            rights.addFirst(UPDATE.on(put.getKey()));
                            if (put.getPrevKv()) {
                                rights.add(GET.on(put.getKey()));
                            }
                        }
                        case REQUEST_DELETE_RANGE -> {
                            DeleteRangeRequest delete = each.getRequestDeleteRange();
                            rights.addFirst(
                                    delete.getRangeEnd().isEmpty()
                                            ? DELETE.on(delete.getKey())
                                            : DELETE_COLLECTION);
                            if (delete.getPrevKv()) {
                                rights.add(toRead(delete.getKey(), delete.getRangeEnd()));
                            }
                        }
                        case REQUEST_TXN ->
                                each.getRequestTxn()
                                        .getCompareList()
                                        .forEach(compare ->
                                                rights.add(
                                                        toRead(
                                                                compare.getKey(),
                                                                compare.getRangeEnd())));
                        case REQUEST_NOT_SET -> {}
                    }
                });
        return rights.isEmpty() ? List.of(GET) : List.copyOf(rights);
    }

    /// The request as the filters authorize, limit and audit it.
    public RequestInfo.OfResource info(String path, String namespace, boolean waits) {
        var payload = waits ? RequestInfo.Payload.WAITING_KEYS : RequestInfo.Payload.KEYS;
        return new RequestInfo.OfResource(
                path,
                verb,
                RESOURCE.group(),
                RESOURCE.version(),
                namespace,
                RESOURCE.resource(),
                name,
                "",
                new RequestInfo.Shape(false, true, List.of(RESOURCE.resource()), payload));
    }

    Action.OnResource action(String namespace) {
        return new Action.OnResource(
                verb,
                RESOURCE.group(),
                RESOURCE.resource(),
                "",
                namespace,
                name,
                RESOURCE.version(),
                Selectors.NONE);
    }

    private static KeyRight toRead(ByteString key, ByteString end) {
        return end.isEmpty() ? GET.on(key) : LIST;
    }
}
