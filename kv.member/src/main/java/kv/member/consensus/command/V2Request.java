package kv.member.consensus.command;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import kv.api.pb.etcdserverpb.DowngradeVersionTestRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.RequestHeader;
import kv.api.pb.membershippb.Attributes;
import kv.api.pb.membershippb.ClusterMemberAttrSetRequest;
import kv.api.pb.membershippb.ClusterVersionSetRequest;

/// A request in the format of etcd's v2 API. Members up to etcd 3.5 use it in the log to set the
/// cluster version and the attributes of members: as an entry of its own or inside an
/// `InternalRaftRequest`. It is converted to the command that later versions use. Keys of the v2
/// API are not stored.
///
/// @param id the request's id
/// @param method such as `PUT`
/// @param path such as `/0/version`
/// @param value the new value
public record V2Request(long id, String method, String path, String value) {

    private static final Gson GSON = new Gson();
    private static final String VERSION = "/0/version";
    private static final String MEMBERS = "/0/members/";
    private static final String ATTRIBUTES = "/attributes";

    /// Maximum nesting depth of a command, as in etcd 3.7. Each nested transaction adds two
    /// messages, and `--max-txn-ops` limits how many there are.
    static final int MAX_DEPTH = 10_000;

    private static final int ID = 1;
    private static final int METHOD = 2;
    private static final int PATH = 3;
    private static final int VALUE = 4;

    /// The field of `InternalRaftRequest` for such a request. It is reserved since etcd 3.7.
    private static final int INSIDE = 2;

    /// First byte of an entry that may contain such a request, as an entry of its own or inside
    /// another message.
    private static final byte ID_TAG = ID << 3;
    private static final byte INSIDE_TAG = INSIDE << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;

    /// An entry changes a key of the v2 API.
    public static final class KeyChange extends InvalidProtocolBufferException {

        private static final long serialVersionUID = 1L;

        KeyChange(String request) {
            super("the entry changes a key of etcd's v2 API, which kvd does not support: "
                    + request);
        }
    }

    /// Decodes the command of an entry.
    ///
    /// @param maxDepth maximum nesting depth
    /// @throws InvalidProtocolBufferException if the entry cannot be decoded, or if it changes keys
    ///        of the v2 API
    static InternalRaftRequest command(byte[] entry, int maxDepth)
            throws InvalidProtocolBufferException {
        Optional<byte[]> old = find(entry);
        return old.isPresent()
                ? read(old.get(), true).translated(entry) : parse(entry, maxDepth);
    }

    /// Checks that the library finds the same request in an entry as [#command]. That method
    /// ignores wire types and what follows the request, as releases up to 0.9.0 do, because all
    /// members must apply an entry that such a leader has accepted in the same way.
    ///
    /// @throws InvalidProtocolBufferException if the entry must not be proposed
    static void requireWellFormed(byte[] entry) throws InvalidProtocolBufferException {
        Optional<byte[]> old = find(entry);
        if (old.isEmpty()) {
            return;
        }
        int requests =
                UnknownFieldSet.parseFrom(entry).getField(INSIDE).getLengthDelimitedList().size();
        if (requests > 1 && !Arrays.equals(old.get(), entry)
                || !decode(old.get()).equals(read(old.get(), true))) {
            throw new InvalidProtocolBufferException("a malformed request of etcd's v2 API");
        }
    }

    private static InternalRaftRequest parse(byte[] entry, int maxDepth)
            throws InvalidProtocolBufferException {
        // An entry never changes, so its values need no copies.
        CodedInputStream in = UnsafeByteOperations.unsafeWrap(entry).newCodedInput();
        in.enableAliasing(true);
        in.setRecursionLimit(maxDepth);
        try {
            return InternalRaftRequest.parseFrom(in);
        } catch (InvalidProtocolBufferException e) {
            throw e;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Adds this format to a command that sets the cluster version or the attributes of a member.
    ///
    /// @param command has its header
    public static void addTo(InternalRaftRequest.Builder command) {
        long id = command.getHeader().getID();
        if (command.hasClusterVersionSet()) {
            new V2Request(id, "PUT", VERSION, command.getClusterVersionSet().getVer())
                    .accompany(command);
            return;
        }
        ClusterMemberAttrSetRequest member = command.getClusterMemberAttrSet();
        JsonObject said = new JsonObject();
        said.addProperty("name", member.getMemberAttributes().getName());
        said.add("clientURLs",
                GSON.toJsonTree(List.copyOf(member.getMemberAttributes().getClientUrlsList())));
        new V2Request(id, "PUT", MEMBERS + Long.toHexString(member.getMemberID()) + ATTRIBUTES,
                GSON.toJson(said)).accompany(command);
    }

    private InternalRaftRequest.Builder accompany(InternalRaftRequest.Builder command) {
        return command.setUnknownFields(UnknownFieldSet.newBuilder().addField(INSIDE,
                UnknownFieldSet.Field.newBuilder()
                        .addLengthDelimited(ByteString.copyFrom(encode())).build()).build());
    }

    /// Whether a command has this format besides the newer one, or is a publication that etcd has
    /// written in this format. etcd encodes all fields of a request, even empty ones. kvd at level
    /// 0 encodes four, so the result is false for its publications.
    public static boolean accompanies(InternalRaftRequest command) {
        return command.getUnknownFields().hasField(INSIDE);
    }

    /// Returns the encoded request in an entry, which may be the whole entry.
    private static Optional<byte[]> find(byte[] entry) throws InvalidProtocolBufferException {
        if (entry.length == 0 || entry[0] != ID_TAG && entry[0] != INSIDE_TAG) {
            return Optional.empty();
        }
        CodedInputStream in = CodedInputStream.newInstance(entry);
        try {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (tag == INSIDE_TAG) {
                    byte[] inside = in.readByteArray();
                    boolean whole = inside.length == 0 || inside[0] != ID_TAG;
                    return Optional.of(whole ? entry : inside);
                }
                in.skipField(tag);
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new InvalidProtocolBufferException(e);
        }
    }

    /// Decodes a request as the library does.
    static V2Request decode(byte[] request) throws InvalidProtocolBufferException {
        return read(request, false);
    }

    private static V2Request read(byte[] request, boolean anyWireType)
            throws InvalidProtocolBufferException {
        CodedInputStream in = CodedInputStream.newInstance(request);
        long id = 0;
        String method = "";
        String path = "";
        String value = "";
        try {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                int number = WireFormat.getTagFieldNumber(tag);
                int type = number == ID
                        ? WireFormat.WIRETYPE_VARINT : WireFormat.WIRETYPE_LENGTH_DELIMITED;
                switch (anyWireType || WireFormat.getTagWireType(tag) == type ? number : 0) {
                    case ID -> id = in.readUInt64();
                    case METHOD -> method = in.readString();
                    case PATH -> path = in.readString();
                    case VALUE -> value = in.readString();
                    default -> in.skipField(tag);
                }
            }
        } catch (IOException e) {
            throw new InvalidProtocolBufferException(e);
        }
        return new V2Request(id, method, path, value);
    }

    private byte[] encode() {
        int size = CodedOutputStream.computeUInt64Size(ID, id)
                + CodedOutputStream.computeStringSize(METHOD, method)
                + CodedOutputStream.computeStringSize(PATH, path)
                + CodedOutputStream.computeStringSize(VALUE, value);
        byte[] encoded = new byte[size];
        CodedOutputStream out = CodedOutputStream.newInstance(encoded);
        try {
            out.writeUInt64(ID, id);
            out.writeString(METHOD, method);
            out.writeString(PATH, path);
            out.writeString(VALUE, value);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return encoded;
    }

    private InternalRaftRequest translated(byte[] entry) throws InvalidProtocolBufferException {
        InternalRaftRequest.Builder command = InternalRaftRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setID(id));
        if (method.equals("SYNC") || method.equals("QGET")) {
            return command.setDowngradeVersionTest(
                    DowngradeVersionTestRequest.getDefaultInstance()).build();
        }
        if (method.equals("PUT") && path.equals(VERSION)) {
            return command.setClusterVersionSet(
                    ClusterVersionSetRequest.newBuilder().setVer(value)).build();
        }
        if (method.equals("PUT") && path.startsWith(MEMBERS) && path.endsWith(ATTRIBUTES)) {
            command.setClusterMemberAttrSet(attributes());
            return (Arrays.equals(entry, encode()) ? command : accompany(command)).build();
        }
        throw new KeyChange(method + " " + path);
    }

    private ClusterMemberAttrSetRequest attributes() throws InvalidProtocolBufferException {
        try {
            String member = path.substring(MEMBERS.length(), path.length() - ATTRIBUTES.length());
            JsonObject said = GSON.fromJson(value, JsonObject.class);
            Attributes.Builder attributes = Attributes.newBuilder();
            if (said.has("name")) {
                attributes.setName(said.get("name").getAsString());
            }
            if (said.has("clientURLs")) {
                said.getAsJsonArray("clientURLs")
                        .forEach(url -> attributes.addClientUrls(url.getAsString()));
            }
            return ClusterMemberAttrSetRequest.newBuilder()
                    .setMemberID(Long.parseUnsignedLong(member, 16))
                    .setMemberAttributes(attributes).build();
        } catch (RuntimeException e) { // Gson has many kinds
            throw new InvalidProtocolBufferException(
                    "invalid member attributes: " + path + " " + value);
        }
    }
}
