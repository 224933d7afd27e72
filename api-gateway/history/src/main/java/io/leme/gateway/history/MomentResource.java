package io.leme.gateway.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.history.Location;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.TableColumn;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/// The resource `moments`. [PastObjects] serves its subresource.
final class MomentResource implements Resource {
    static final String PLURAL = "moments";
    static final String OBJECTS = "objects";
    private static final String KIND = "Moment";

    private final StoreHistory store;
    private final ResourceDefinition definition =
            HistoryGroup.describe(PLURAL, KIND)
                    .verbs("get")
                    .subresource(OBJECTS, "get")
                    .columns(
                            TableColumn.NAME,
                            HistoryGroup.column(
                                    "Revision", "The revision of the store.", "revision"),
                            HistoryGroup.column("Time", "When that revision was written.", "time"))
                    .build();

    MomentResource(HistorySources sources) {
        this.store = new StoreHistory(sources);
    }

    @Override
    public ResourceDefinition definition() {
        return definition;
    }

    @Override
    public ApiObject get(NamespacedName name, String resourceVersion) {
        MomentName moment = MomentName.parse(name.name());
        Location location = moment.locate(store);
        ObjectNode json = HistoryGroup.object(KIND, name.name());
        MomentName.write(moment.in(location, store), json);
        MomentName.write(location.oldest(), json.putObject("oldest"));
        Optional.ofNullable(location.oldestStamped())
                .ifPresent(first -> MomentName.write(first, json.putObject("oldestWithTime")));
        json.put("serverTime", store.clock().instant().truncatedTo(ChronoUnit.MILLIS).toString());
        return ApiObject.own(json, 0);
    }
}
