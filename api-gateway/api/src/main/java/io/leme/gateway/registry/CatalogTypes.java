package io.leme.gateway.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.ServedTypes;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.ObjectMismatchException;
import io.leme.machinery.codec.fields.ManagedFields;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// The served types of the current catalog.
public final class CatalogTypes implements ServedTypes {
    private final Supplier<ResourceCatalog> catalog;
    private final KindSchemas schemas;
    private final ObjectDecoder decoder;
    private volatile Index index = Index.of(new ResourceCatalog(List.of()));

    /// @param catalog fetched anew for each call
    public CatalogTypes(Supplier<ResourceCatalog> catalog, KindSchemas schemas) {
        this.catalog = catalog;
        this.schemas = schemas;
        this.decoder = new ObjectDecoder(schemas);
    }

    /// The fixed types of one catalog by the keys of their objects.
    private record Index(ResourceCatalog of, Map<String, List<ServedType>> byKey) {
        static Index of(ResourceCatalog catalog) {
            Map<String, List<ServedType>> byKey = new HashMap<>();
            for (Resource each : catalog.fixed()) {
                ResourceDefinition definition = each.definition();
                each.form()
                        .ifPresent(form ->
                                byKey.computeIfAbsent(form.storageKey(), _ -> new ArrayList<>())
                                        .add(
                                                new ServedType(
                                                        definition.resource(), definition.kind())));
            }
            return new Index(catalog, byKey);
        }
    }

    @Override
    public List<ServedType> equivalents(GroupVersionResource resource) {
        ResourceCatalog current = catalog.get();
        Index known = index;
        if (known.of() != current) {
            known = Index.of(current);
            index = known;
        }
        Optional<ObjectForm> form = current.find(resource).flatMap(Resource::form);
        List<ServedType> fixed =
                form.isEmpty() ? List.of() : known.byKey().get(form.get().storageKey());
        return fixed != null
                ? fixed
                : current.versionsOf(resource.groupResource()).stream()
                        .filter(each -> each.form().isPresent())
                        .map(Resource::definition)
                        .map(each -> new ServedType(each.resource(), each.kind()))
                        .toList();
    }

    @Override
    public Optional<ServedType> find(GroupVersionKind kind) {
        return catalog.get().of(kind.groupVersion()).stream()
                .map(Resource::definition)
                .filter(each -> each.kind().equals(kind))
                .findFirst()
                .map(each -> new ServedType(each.resource(), kind));
    }

    @Override
    public boolean isNamespaced(ServedType type) {
        return catalog.get().find(type.resource()).orElseThrow().definition().namespaced();
    }

    @Override
    public ObjectNode merge(ObjectNode object, ObjectNode configuration) {
        GroupVersionKind kind = GroupVersionKind.of(object);
        ObjectNode typed = configuration.deepCopy();
        typed.put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
        var _ = checked(typed, object, FieldValidation.STRICT);
        return schemas.find(kind)
                .map(schema ->
                        new ManagedFields(schema, kind.apiVersion()).merge(object, configuration))
                .orElseThrow(() -> ApiErrors.unsupportedMediaType(List.of()));
    }

    @Override
    public ObjectNode convert(ObjectNode object, ServedType to) {
        String version = object.path("apiVersion").asText("");
        if (version.equals(to.kind().apiVersion())) {
            return object;
        }
        VersionConversion from =
                equivalents(to.resource()).stream()
                        .filter(each -> each.kind().apiVersion().equals(version))
                        .findFirst()
                        .flatMap(each -> form(each.resource()))
                        .map(ObjectForm::conversion)
                        .orElse(VersionConversion.NONE);
        ObjectNode stored = from.toStored(object.deepCopy());
        return form(to.resource()).orElseThrow().conversion().treeToServed(stored);
    }

    @Override
    public void requireKnownFields(ObjectNode object, ObjectNode before) {
        if (schemas.builtIn().find(GroupVersionKind.of(object)).isPresent()) {
            var _ = checked(object.deepCopy(), before, FieldValidation.STRICT);
        }
    }

    @Override
    public ObjectNode complete(
            GroupVersionResource resource, ObjectNode object, ObjectNode before) {
        ObjectNode checked = checked(object, before, FieldValidation.IGNORE);
        GroupVersionKind kind = GroupVersionKind.of(checked);
        // The defaults are not those of a subresource with a kind of its own, such as Scale.
        if (equivalents(resource).stream().anyMatch(each -> each.kind().equals(kind))) {
            form(resource).ifPresent(form -> form.defaults().accept(checked));
        }
        return checked;
    }

    private ObjectNode checked(ObjectNode object, ObjectNode before, FieldValidation validation) {
        try {
            return decoder.checkChanged(object, before, GroupVersionKind.of(object), validation)
                    .object();
        } catch (ObjectMismatchException mismatch) {
            throw ApiErrors.badRequest(mismatch.reason());
        }
    }

    private Optional<ObjectForm> form(GroupVersionResource resource) {
        return catalog.get().find(resource).flatMap(Resource::form);
    }
}
