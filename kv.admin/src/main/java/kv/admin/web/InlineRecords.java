package kv.admin.web;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;
import kv.admin.frame.Inline;

/// Makes Gson follow [Inline]. Stateless.
final class InlineRecords implements TypeAdapterFactory {

    /// Returns null for other types, which leaves them to Gson.
    @Override
    public <T> TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
        List<String> names = Stream.ofNullable(type.getRawType().getRecordComponents())
                .flatMap(Stream::of).filter(part -> part.isAnnotationPresent(Inline.class))
                .map(RecordComponent::getName).toList();
        return names.isEmpty() ? null : adapter(gson, gson.getDelegateAdapter(this, type), names);
    }

    private static <T> TypeAdapter<T> adapter(
            Gson gson, TypeAdapter<T> nested, List<String> names) {
        return new TypeAdapter<>() {
            @Override
            public void write(JsonWriter out, T value) {
                JsonObject json = nested.toJsonTree(value).getAsJsonObject();
                names.forEach(
                        name -> json.remove(name).getAsJsonObject().asMap().forEach(json::add));
                gson.toJson(json, out);
            }

            @Override
            public T read(JsonReader in) {
                throw new UnsupportedOperationException("responses are only written");
            }
        };
    }
}
