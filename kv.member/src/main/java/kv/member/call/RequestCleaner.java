package kv.member.call;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import java.util.List;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.text.TextFileReader;

/// Reduces a request to what every member decodes alike, because it may become part of a log entry.
/// Stateless.
///
/// - A known field with the wrong wire type is refused. Java's protobuf keeps it as an unknown
///   field. etcd 3.5 would skip the entry, and etcd 3.6 would panic.
/// - Other unknown fields are dropped, because another release may know them.
/// - Text with half of a surrogate pair is refused. This member would apply the text, and the
///   others its encoding, which has a `?` there.
final class RequestCleaner {

    /// The nesting limit of the protocols, which an embedded call has not passed.
    private static final int MAX_DEPTH = 260;

    private RequestCleaner() {
    }

    /// Returns the request itself, or a copy without its unknown fields.
    ///
    /// @throws KvException if the request is malformed
    static <Q extends MessageLite> Q clean(Q request) {
        if (!(request instanceof Message message) || isClean(message)) {
            return request;
        }
        requireWellFormed(message);
        @SuppressWarnings("unchecked") // the copy is made by the parser of the request's type
        Q copy = (Q) copyOfKnownFields(message);
        return copy;
    }

    /// Does without protobuf's descriptors, which take long to load. Only the frequent requests
    /// have cases of their own.
    private static boolean isClean(Message request) {
        return switch (request) {
            case PutRequest put -> hasNoUnknownField(put);
            case RangeRequest range -> hasNoUnknownField(range);
            case TxnRequest txn -> isClean(txn, 0);
            case DeleteRangeRequest deletion -> hasNoUnknownField(deletion);
            case LeaseKeepAliveRequest renewal -> hasNoUnknownField(renewal);
            case LeaseGrantRequest grant -> hasNoUnknownField(grant);
            case LeaseRevokeRequest revocation -> hasNoUnknownField(revocation);
            case WatchRequest watch -> hasNoUnknownField(watch)
                    && hasNoUnknownField(watch.getCreateRequest())
                    && hasNoUnknownField(watch.getCancelRequest())
                    && hasNoUnknownField(watch.getProgressRequest());
            default -> copyOfKnownFields(request).equals(request);
        };
    }

    /// Visits every nested transaction, also after an unknown field, to check the depth.
    private static boolean isClean(TxnRequest txn, int depth) {
        if (depth > MAX_DEPTH) {
            throw new KvException(ErrorCode.TOO_MANY_OPS);
        }
        boolean clean = hasNoUnknownField(txn);
        for (Compare compare : txn.getCompareList()) {
            clean &= hasNoUnknownField(compare);
        }
        clean &= isClean(txn.getSuccessList(), depth + 1);
        clean &= isClean(txn.getFailureList(), depth + 1);
        return clean;
    }

    private static boolean isClean(List<RequestOp> branch, int depth) {
        boolean clean = true;
        for (RequestOp op : branch) {
            clean &= hasNoUnknownField(op);
            clean &= switch (op.getRequestCase()) {
                case REQUEST_RANGE -> hasNoUnknownField(op.getRequestRange());
                case REQUEST_PUT -> hasNoUnknownField(op.getRequestPut());
                case REQUEST_DELETE_RANGE -> hasNoUnknownField(op.getRequestDeleteRange());
                case REQUEST_TXN -> isClean(op.getRequestTxn(), depth + 1);
                case REQUEST_NOT_SET -> true;
            };
        }
        return clean;
    }

    private static boolean hasNoUnknownField(Message message) {
        return message.getUnknownFields().getSerializedSize() == 0;
    }

    /// The copy shares no bytes with the request, so it does not keep what was dropped in memory.
    private static Message copyOfKnownFields(Message message) {
        CodedInputStream in = message.toByteString().newCodedInput();
        in.setRecursionLimit(MAX_DEPTH);
        try {
            return DiscardUnknownFieldsParser.wrap(message.getParserForType()).parseFrom(in);
        } catch (InvalidProtocolBufferException e) {
            throw malformed("proto: cannot parse invalid wire-format data");
        }
    }

    private static void requireWellFormed(Object value) {
        if (value instanceof Message message) {
            UnknownFieldSet unknown = message.getUnknownFields();
            for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
                if (unknown.hasField(field.getNumber())) {
                    throw wrongWireType(field, unknown.getField(field.getNumber()));
                }
                // Reading an enum would create a descriptor for each unknown value.
                if (field.getJavaType() != FieldDescriptor.JavaType.ENUM
                        && (field.isRepeated() || message.hasField(field))) {
                    requireWellFormed(message.getField(field));
                }
            }
        } else if (value instanceof List<?> elements) {
            elements.forEach(RequestCleaner::requireWellFormed);
        } else if (value instanceof String text && TextFileReader.hasInvalidBytes(text)) {
            throw malformed("string field contains invalid UTF-8");
        }
    }

    /// The text of etcd 3.6, which names the field as Go does.
    private static KvException wrongWireType(FieldDescriptor field, UnknownFieldSet.Field found) {
        String name = field.getJsonName();
        return malformed("proto: wrong wireType = " + wireType(found) + " for field "
                + Character.toUpperCase(name.charAt(0)) + name.substring(1));
    }

    private static int wireType(UnknownFieldSet.Field field) {
        if (!field.getVarintList().isEmpty()) {
            return WireFormat.WIRETYPE_VARINT;
        }
        if (!field.getFixed64List().isEmpty()) {
            return WireFormat.WIRETYPE_FIXED64;
        }
        if (!field.getFixed32List().isEmpty()) {
            return WireFormat.WIRETYPE_FIXED32;
        }
        return field.getGroupList().isEmpty()
                ? WireFormat.WIRETYPE_LENGTH_DELIMITED : WireFormat.WIRETYPE_START_GROUP;
    }

    private static KvException malformed(String detail) {
        return new KvException(StatusCode.INTERNAL, "grpc: error unmarshalling request: " + detail);
    }
}
