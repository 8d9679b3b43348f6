package kv.integration.wire;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.grpc.Status;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.health.HealthCheckRequest;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3lockpb.LockRequest;

/// A gRPC method. Converts its messages between their encoding and the JSON form in recordings.
///
/// @param name the method's name in the form `package.Service/Method`
/// @param descriptor the method's definition; null if the method does not exist
public record RecordedMethod(String name, MethodDescriptor descriptor) {

    private static final List<FileDescriptor> FILES = List.of(
            RangeRequest.getDescriptor().getFile(), LockRequest.getDescriptor().getFile(),
            CampaignRequest.getDescriptor().getFile(),
            HealthCheckRequest.getDescriptor().getFile());
    private static final Pattern FILL = Pattern.compile("\"\\$fill\\((\\d+)\\)\"");
    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().preservingProtoFieldNames();

    /// Finds a method by its name.
    public static RecordedMethod of(String name) {
        String[] parts = name.split("/");
        MethodDescriptor found = FILES.stream()
                .flatMap(file -> file.getServices().stream())
                .filter(service -> service.getFullName().equals(parts[0]))
                .map(service -> service.findMethodByName(parts[1]))
                .filter(Objects::nonNull)
                .findFirst().orElse(null);
        return new RecordedMethod(name, found);
    }

    boolean streams() {
        return descriptor != null
                && (descriptor.isClientStreaming() || descriptor.isServerStreaming());
    }

    /// Whether the client sends exactly one request.
    boolean takesOne() {
        return descriptor == null || !descriptor.isClientStreaming();
    }

    /// Encodes a request.
    public byte[] request(String json) throws InvalidProtocolBufferException {
        if (descriptor == null) {
            return new byte[0];
        }
        DynamicMessage.Builder message = DynamicMessage.newBuilder(descriptor.getInputType());
        JsonFormat.parser().merge(written(json), message);
        return message.build().toByteArray();
    }

    /// Replaces `"$fill(N)"` in a request by N bytes with the value `x`.
    static String written(String json) {
        return FILL.matcher(json).replaceAll(found -> {
            byte[] bytes = new byte[Integer.parseInt(found.group(1))];
            Arrays.fill(bytes, (byte) 'x');
            return '"' + Base64.getEncoder().encodeToString(bytes) + '"';
        });
    }

    /// Decodes a response and converts it to the JSON form in recordings.
    public JsonElement answer(byte[] bytes) throws InvalidProtocolBufferException {
        if (descriptor == null) {
            return new JsonObject();
        }
        return JsonParser.parseString(
                PRINTER.print(DynamicMessage.parseFrom(descriptor.getOutputType(), bytes)));
    }

    static JsonObject json(Status status) {
        JsonObject json = new JsonObject();
        json.addProperty("code", status.getCode().value());
        if (status.getDescription() != null && !status.getDescription().isEmpty()) {
            json.addProperty("message", status.getDescription());
        }
        return json;
    }
}
