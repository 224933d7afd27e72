package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ScaleView;
import io.leme.gateway.registry.SubresourceView;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.GoText;

/// The scale of a custom object, whose desired replicas may be absent. That is not zero: such a
/// scale can't be read, and a write has to set them, as in kube-apiserver.
record CustomScaleView(ScaleView scale) implements SubresourceView {
    /// Stands for absent replicas during a patch.
    private static final int ABSENT = Integer.MIN_VALUE;

    @Override
    public ObjectNode show(ObjectNode object) {
        return scale.show(object);
    }

    @Override
    public ObjectNode read(ObjectNode object) {
        if (!hasReplicas(object)) {
            throw ApiErrors.internal(field() + " does not exist");
        }
        return show(object);
    }

    @Override
    public ObjectNode beforeWrite(ObjectNode object) {
        ObjectNode view = show(object);
        if (!hasReplicas(object)) {
            view.withObjectProperty("spec").put("replicas", ABSENT);
        }
        return view;
    }

    @Override
    public void write(ObjectNode view, ObjectNode object) {
        if (view.at("/spec/replicas").asInt(0) == ABSENT) {
            throw ApiErrors.badRequest(field() + " cannot be empty");
        }
        scale.write(view, object);
    }

    @Override
    public ArrayNode owners(ObjectNode object) {
        return scale.owners(object);
    }

    @Override
    public void writeOwners(JsonNode owners, ObjectNode object, String apiVersion) {
        scale.writeOwners(owners, object, apiVersion);
    }

    private boolean hasReplicas(ObjectNode object) {
        return ScaleView.at(object, scale.specPath()).isNumber();
    }

    private String field() {
        return "the spec replicas field " + GoText.quoted("." + String.join(".", scale.specPath()));
    }
}
