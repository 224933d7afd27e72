package io.leme.gateway.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersion;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ResourceCatalogTest {
    private final Resource fixed = resource("g1", "v1", "r1");
    private final ResourceCatalog builtIn = new ResourceCatalog(List.of(fixed));
    private int visits;

    @Test
    void customResourcesFollowAPlainModel() {
        var random = new Random(1);
        Map<String, List<Resource>> model = new TreeMap<>();
        ResourceCatalog catalog = builtIn;
        for (int round = 0; round < 100; round++) {
            ResourceCatalog before = catalog;
            for (int change = 0; change < round % 4; change++) {
                var name = new GroupResource("g" + random.nextInt(3), "r" + random.nextInt(3));
                List<Resource> versions =
                        Stream.of("v3", "v2")
                                .limit(random.nextInt(3))
                                .map(each -> resource(name.group(), each, name.resource()))
                                .toList();
                model.put(name.group() + name.resource(), versions);
                catalog = catalog.withCustom(name, versions);
            }
            ResourceCatalog after = catalog;
            assertThat(after.all())
                    .isEqualTo(
                            Stream.concat(
                                            Stream.of(fixed),
                                            model.values().stream().flatMap(List::stream))
                                    .toList());
            after.all()
                    .forEach(each ->
                            assertThat(after.find(each.definition().resource())).contains(each));
            assertThat(after.changedSince(before))
                    .isEqualTo(
                            Stream.concat(before.all().stream(), after.all().stream())
                                    .filter(each ->
                                            before.all().contains(each)
                                                    != after.all().contains(each))
                                    .map(each -> each.definition().resource())
                                    .collect(Collectors.toSet()));
        }
    }

    @Test
    void aFixedResourceHidesACustomOne() {
        var name = new GroupResource("g1", "r1");
        Resource other = resource("g1", "v2", "r1");
        ResourceCatalog catalog =
                builtIn.withCustom(name, List.of(other, resource("g1", "v1", "r1")));

        assertThat(catalog.versionsOf(name)).containsExactly(fixed, other);
        assertThat(catalog.of(new GroupVersion("g1", "v1"))).containsExactly(fixed);
    }

    @Test
    void aChangeVisitsFewOfAThousandResources() {
        ResourceCatalog catalog = builtIn;
        for (int i = 0; i < 1000; i++) {
            catalog =
                    catalog.withCustom(
                            new GroupResource("g", "r" + i), List.of(resource("g", "v1", "r" + i)));
        }
        visits = 0;

        ResourceCatalog fewer = catalog.withCustom(new GroupResource("g", "r500"), List.of());

        assertThat(fewer.changedSince(catalog)).hasSize(1);
        assertThat(fewer.serves(new GroupVersion("g", "v1"))).isTrue();
        assertThat(visits).isLessThan(60);
    }

    private Resource resource(String group, String version, String plural) {
        ResourceDefinition definition =
                new ResourceDefinitionBuilder(new GroupVersion(group, version), plural, "Kind")
                        .build();
        return () -> {
            visits++;
            return definition;
        };
    }
}
