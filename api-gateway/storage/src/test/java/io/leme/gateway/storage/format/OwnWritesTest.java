package io.leme.gateway.storage.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.storage.StorageSamples;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.syntax.SingleQuotedJson;
import io.leme.machinery.meta.NamespacedName;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class OwnWritesTest {
    private static final String KEY = "/registry/things/default/a";

    private final ObjectValues values =
            ObjectValues.ofJson(StorageSamples.coreType("things", "Thing"));
    private final OwnWrites writes = values.ownWrites();

    @Test
    void aValueIsRecognizedOnceByItsKeyAndAllOfItsBytes() throws IOException {
        var _ = writes.follow();
        NewValue value = thing("'n':12");
        byte[] stored = values.toStorage(KEY, value);

        assertThat(writes.remove(KEY + "b", stored)).isNull();
        assertThat(writes.remove(KEY, thing("'n':21").plain())).isNull();
        assertThat(writes.remove(KEY, stored.clone())).isSameAs(value);
        assertThat(writes.remove(KEY, stored)).isNull();
    }

    @Test
    void nothingIsKeptWithoutACache() throws IOException {
        Runnable unfollow = writes.follow();
        byte[] before = values.toStorage(KEY, thing("'n':1"));
        unfollow.run();
        byte[] after = values.toStorage(KEY, thing("'n':2"));

        assertThat(writes.remove(KEY, before)).isNull();
        assertThat(writes.remove(KEY, after)).isNull();
    }

    @Test
    void theOldestValuesAreDroppedWhenTheCacheLags() throws IOException {
        var _ = writes.follow();
        NewValue value = thing("'n':1");
        byte[] large = new byte[(int) OwnWrites.MAX_BYTES];
        writes.add("small", value.plain(), value);
        writes.add("large", large, value);
        assertThat(writes.remove("small", value.plain())).isNull();
        assertThat(writes.remove("large", large)).isSameAs(value);

        for (int i = 0; i <= OwnWrites.MAX_WRITES; i++) {
            writes.add("key" + i, value.plain(), value);
        }
        assertThat(writes.remove("key0", value.plain())).isNull();
        assertThat(writes.remove("key1", value.plain())).isSameAs(value);
    }

    @Test
    void aValueIsTheSameAsAnObjectWithItsFieldsInAnyOrder() throws IOException {
        String padding = "'p':'" + "x".repeat(100) + "'";
        ApiObject current = thing("'a':12," + padding + ",'b':3").at(70);

        assertThat(thing("'a':12," + padding + ",'b':3").isSameAs(current, null)).isTrue();
        assertThat(thing("'b':3," + padding + ",'a':12").isSameAs(current, null)).isTrue();
        assertThat(thing("'a':21," + padding + ",'b':3").isSameAs(current, null)).isFalse();
        assertThat(thing("'a':12," + padding + ",'b':4").isSameAs(current, null)).isFalse();
        assertThat(thing("'a':12," + padding).isSameAs(current, null)).isFalse();
    }

    private NewValue thing(String fields) throws IOException {
        String text = "{'kind':'Thing','apiVersion':'v1','metadata':{'name':'a'}," + fields + "}";
        return values.prepare(
                new NamespacedName("default", "a"),
                JsonText.parseStored(SingleQuotedJson.bytes(text)),
                null);
    }
}
