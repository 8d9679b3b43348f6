package kv.admin.web;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kv.admin.frame.Download;
import kv.admin.frame.Inline;
import kv.admin.frame.Parameter;
import kv.admin.frame.Signature;

/// Describes the calls under `/api/v1` in the OpenAPI format. The description is derived from the
/// signatures that the console itself uses, so it is always complete. Stateless.
final class OpenApi {

    private static final String VERSION = "3.1.0";
    private static final String REFERENCE = "#/components/schemas/";
    private static final Parameter CONFIRMATION = new Parameter("Confirmation",
            Parameter.Type.STRING, true, "The token that /confirmations returns for this request.");

    private final JsonObject schemas = new JsonObject();

    private OpenApi() {
    }

    /// Returns the description as JSON.
    static String describe(List<Signature> calls) {
        return new OpenApi().document(calls).toString();
    }

    private JsonObject document(List<Signature> calls) {
        var document = new JsonObject();
        document.addProperty("openapi", VERSION);
        document.add("info", object("title", "kvd console", "version", "1", "description",
                "The data of the console's pages. Calls have the rights of the user who has logged"
                + " in with /login. A key or value that is not UTF-8 is in base64 in the property"
                + " base64, or in the parameter with the suffix 64."));
        var servers = new JsonArray();
        servers.add(object("url", "/api/v1"));
        document.add("servers", servers);
        var paths = new JsonObject();
        calls.forEach(call -> paths.add("/" + call.path(), path(call)));
        document.add("paths", paths);
        var components = new JsonObject();
        components.add("schemas", schemas);
        document.add("components", components);
        return document;
    }

    private JsonObject path(Signature call) {
        JsonObject operation = object("summary", call.summary(), "operationId", call.path());
        List<Parameter> declared = call.parameters().stream().flatMap(OpenApi::spellings).toList();
        var parameters = new JsonArray();
        if (call.hasBody()) {
            operation.add("requestBody", content("application/json", body(declared)));
        } else {
            declared.forEach(parameter -> parameters.add(parameter(parameter, "query")));
        }
        if (call.confirmed()) {
            parameters.add(parameter(CONFIRMATION, "header"));
        }
        operation.add("parameters", parameters);
        var responses = new JsonObject();
        responses.add("200", answer(call));
        responses.add("default", refusal());
        operation.add("responses", responses);
        var path = new JsonObject();
        path.add(call.hasBody() ? "post" : "get", operation);
        return path;
    }

    private JsonObject answer(Signature call) {
        JsonObject answer = call.answer() == Download.class
                ? content("application/octet-stream", object("type", "string"))
                : content(call.kind() == Signature.Kind.LIVE
                        ? "text/event-stream" : "application/json", schema(call.answer()));
        answer.addProperty("description", "The response.");
        return answer;
    }

    private static JsonObject refusal() {
        JsonObject fault = object("type", "object");
        var properties = new JsonObject();
        properties.add("error", object("type", "string"));
        properties.add("status", object("type", "integer"));
        fault.add("properties", properties);
        JsonObject refusal = content("application/json", fault);
        refusal.addProperty("description", "What is wrong, as a sentence.");
        return refusal;
    }

    private static JsonObject content(String type, JsonObject schema) {
        var media = new JsonObject();
        media.add("schema", schema);
        var content = new JsonObject();
        content.add(type, media);
        var body = new JsonObject();
        body.add("content", content);
        return body;
    }

    /// A key or a value is sent as text or in base64, so neither of the two is required.
    private static Stream<Parameter> spellings(Parameter one) {
        String name = one.name();
        return !one.type().isBytes() ? Stream.of(one) : Stream.of(
                new Parameter(name, one.type(), false, one.summary()
                        + (one.required() ? " Either this or " + name + "64 is required." : "")),
                new Parameter(name + "64", one.type(), false, name + " in base64."));
    }

    private static JsonObject parameter(Parameter parameter, String place) {
        JsonObject described = object("name", parameter.name(), "in", place,
                "description", parameter.summary());
        described.addProperty("required", parameter.required());
        described.add("schema", schema(parameter));
        return described;
    }

    private static JsonObject body(List<Parameter> parameters) {
        var properties = new JsonObject();
        var required = new JsonArray();
        for (Parameter parameter : parameters) {
            JsonObject schema = schema(parameter);
            schema.addProperty("description", parameter.summary());
            properties.add(parameter.name(), schema);
            if (parameter.required()) {
                required.add(parameter.name());
            }
        }
        JsonObject body = object("type", "object");
        body.add("properties", properties);
        body.add("required", required);
        return body;
    }

    private static JsonObject schema(Parameter parameter) {
        return switch (parameter.type()) {
            case ARRAY -> object("type", "array");
            case OBJECT -> object("type", "object");
            case BOOLEAN -> object("type", "boolean");
            case INTEGER, AMOUNT -> object("type", "integer", "format", "int64");
            case SECRET -> object("type", "string", "format", "password");
            case STRING, KEY, VALUE -> object("type", "string");
        };
    }

    /// The schema of a Java type that [Answers] converts to JSON.
    private JsonObject schema(Type type) {
        if (type instanceof ParameterizedType generic) {
            return container(generic);
        }
        Class<?> java = (Class<?>) type;
        if (java.isRecord()) {
            return component(java);
        }
        return java == boolean.class || java == Boolean.class ? object("type", "boolean")
                : java == long.class || java == int.class || java == Long.class
                        || java == Integer.class ? object("type", "integer", "format", "int64")
                : java == double.class || java == Double.class ? object("type", "number")
                : java == String.class || java.isEnum() ? object("type", "string")
                : object("type", "object");
    }

    /// The schema of a list, a map or an optional value.
    private JsonObject container(ParameterizedType generic) {
        Class<?> java = (Class<?>) generic.getRawType();
        Type last = generic.getActualTypeArguments()[generic.getActualTypeArguments().length - 1];
        if (java == Optional.class) {
            return schema(last);
        }
        boolean list = Collection.class.isAssignableFrom(java);
        JsonObject schema = object("type", list ? "array" : "object");
        if (list || Map.class.isAssignableFrom(java)) {
            schema.add(list ? "items" : "additionalProperties", schema(last));
        }
        return schema;
    }

    /// Adds the schema of a record to the components, and returns a reference to it.
    private JsonObject component(Class<?> record) {
        String name = record.getName().replaceFirst("^kv\\.admin\\.", "").replace('$', '.');
        if (!schemas.has(name)) {
            JsonObject schema = object("type", "object");
            schemas.add(name, schema);
            var properties = new JsonObject();
            var required = new JsonArray();
            for (RecordComponent component : components(record).toList()) {
                properties.add(component.getName(), schema(component.getGenericType()));
                if (component.getType() != Optional.class) {
                    required.add(component.getName());
                }
            }
            schema.add("properties", properties);
            schema.add("required", required);
        }
        return object("$ref", REFERENCE + name);
    }

    private static Stream<RecordComponent> components(Class<?> record) {
        return Stream.of(record.getRecordComponents()).flatMap(part ->
                part.isAnnotationPresent(Inline.class)
                        ? components(part.getType()) : Stream.of(part));
    }

    private static JsonObject object(String... properties) {
        var object = new JsonObject();
        for (int i = 0; i < properties.length; i += 2) {
            object.addProperty(properties[i], properties[i + 1]);
        }
        return object;
    }
}
