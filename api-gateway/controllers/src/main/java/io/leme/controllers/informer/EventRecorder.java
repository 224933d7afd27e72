package io.leme.controllers.informer;

import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.KubeObject;

/// Records events about objects. They are written in the background, and dropped when there are too
/// many.
public record EventRecorder(EventSink sink, ApiClient client, String source, String host) {

    /// The same recorder for a component that runs on a node.
    public EventRecorder onHost(String node) {
        return new EventRecorder(sink, client, source, node);
    }

    public void normal(KubeObject object, String reason, String message) {
        emit(object, "", "Normal", reason, message);
    }

    public void warning(KubeObject object, String reason, String message) {
        emit(object, "", "Warning", reason, message);
    }

    /// @param fieldPath the part of the object, such as `spec.containers{web}`; empty for all of it
    /// @param type `Normal` or `Warning`
    public void emit(
            KubeObject object, String fieldPath, String type, String reason, String message) {
        var subject = new EventSink.Subject(source, host, object.reference(), object.namespace());
        sink.add(new EventSink.Event(subject, fieldPath, type, reason, message), client);
    }
}
