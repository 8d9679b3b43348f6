package kv.member.service.concurrency;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.CallContext;
import kv.api.service.Reply;

/// One `Lock` or `Campaign` call. It puts the client's key into the queue, or adopts the key that
/// an earlier call with the same lease has left there. It responds when the key is first, and
/// removes the key if the call is cancelled or fails before that. Confined to the call's event
/// loop.
///
/// The client may meanwhile have called again, at any member. "Locks and elections" in
/// `docs/internals/consensus.md` shows why the removal never takes a key that such a call was
/// granted.
///
/// @param <R> the response of the call
abstract class QueuedCall<R extends MessageLite> {

    private final CallContext call;
    private final LocalServices services;
    private final KeyQueue queue;
    private final Reply<R> reply;
    private boolean clientGaveLease;
    /// The request that enters the queue. Its permissions are needed until the grant.
    private TxnRequest entry;
    /// Removes the key as this call has last written or found it; null if the key must stay.
    private TxnRequest removal;
    private boolean ended;

    /// The place of a client in the queue.
    ///
    /// @param header the header of the transaction that has created or found the key
    record QueuePosition(ByteString key, long lease, long createRevision, ResponseHeader header) {
    }

    QueuedCall(LocalServices.Backend backend, CallContext call, ByteString name, Reply<R> reply) {
        this.call = call;
        services = new LocalServices(backend, call, this::onRefused);
        queue = new KeyQueue(services, name);
        this.reply = reply;
        call.onCancel(this::onCancelled);
    }

    /// The value that the client's key must have, given its present value, which is empty for a new
    /// key.
    abstract ByteString value(ByteString present);

    /// @param header the header of the read that has found the key to be first
    abstract R response(QueuePosition place, ResponseHeader header);

    /// The error for a call whose key was deleted while it waited.
    abstract KvException keyLostError();

    /// Begins the call.
    ///
    /// @param lease the client's lease; 0 if the member must grant one
    final void start(long lease) {
        clientGaveLease = lease != 0;
        services.session(lease, this::enterQueue);
    }

    /// Creates the client's key in the queue, or adopts an existing one. Like every step, this
    /// writes nothing once the client has cancelled the call.
    private void enterQueue(long lease) {
        ByteString key = queue.key(lease);
        entry = queue.enter(key, value(ByteString.EMPTY), lease);
        services.undoableTxn(entry, response -> {
            ResponseHeader header = response.getHeader();
            if (response.getSucceeded()) {
                var place = new QueuePosition(key, lease, header.getRevision(), header);
                onCreated(place, isFirst(place, response));
            } else {
                KeyValue found = row(response, 0);
                long created = found.getCreateRevision();
                proceed(queue.removeUnlessFirst(key, created, found.getModRevision()),
                        () -> adopt(new QueuePosition(key, lease, created, header), found));
            }
        });
    }

    private static KeyValue row(TxnResponse response, int operation) {
        return response.getResponses(operation).getResponseRange().getKvs(0);
    }

    /// @param response that of a write, whose second operation has read the first key of the queue
    private static boolean isFirst(QueuePosition place, TxnResponse response) {
        return row(response, 1).getCreateRevision() == place.createRevision();
    }

    /// Continues after the key was created. A key that is first at once must stay, because a retry
    /// may be granted it without a write. But no retry can name a lease that the member has
    /// granted.
    private void onCreated(QueuePosition place, boolean first) {
        long revision = place.createRevision();
        proceed(first && clientGaveLease ? null : KeyQueue.remove(place.key(), revision),
                () -> await(place, revision, first));
    }

    /// Goes on after a write, or undoes it if the call has ended meanwhile.
    ///
    /// @param newRemoval null if the key must stay
    private void proceed(TxnRequest newRemoval, Runnable next) {
        removal = newRemoval;
        if (ended) {
            cleanUp();
        } else {
            next.run();
        }
    }

    /// Adopts the key of an earlier call. A key that was first from its creation is never removed
    /// by its creator, so it need not be rewritten. That keeps etcd's revisions for a client that
    /// asks again for an uncontended lock.
    private void adopt(QueuePosition place, KeyValue found) {
        ByteString value = value(found.getValue());
        Runnable claim = () -> claim(place, found, value);
        if (value.equals(found.getValue())) {
            queue.ifFirstAtCreation(
                    place.createRevision(), () -> complete(place, place.header()), claim);
        } else {
            claim.run();
        }
    }

    /// Writes the key again, so that the removal by another call no longer matches it. As in etcd,
    /// only a new value attaches the key to this call's lease.
    private void claim(QueuePosition place, KeyValue found, ByteString value) {
        long lease = value.equals(found.getValue()) ? found.getLease() : place.lease();
        services.undoableTxn(queue.rewrite(found, value, lease), response -> {
            if (response.getSucceeded()) {
                onClaimed(place, response.getHeader().getRevision(), isFirst(place, response));
            } else {
                enterQueue(place.lease());
            }
        });
    }

    /// No call was granted a key that is not first. One that is granted it later claims it again.
    private void onClaimed(QueuePosition place, long revision, boolean first) {
        proceed(first || !services.allMembersClaim()
                ? queue.removeUnlessFirst(place.key(), place.createRevision(), revision)
                : KeyQueue.remove(place.key(), revision), () -> await(place, revision, first));
    }

    /// @param writtenRevision the revision of this call's last write
    private void await(QueuePosition place, long writtenRevision, boolean first) {
        if (first) {
            complete(place, place.header());
        } else {
            queue.awaitFirst(place.key(), place.createRevision(),
                    own -> onTurn(place, writtenRevision, own), this::onKeyLost);
        }
    }

    /// If another call has written the key last, that call's removal may still be under way. The
    /// reads of the queue have not shown that the client may still write its key.
    private void onTurn(QueuePosition place, long writtenRevision, RangeResponse own) {
        KeyValue found = own.getKvs(0);
        if (found.getModRevision() != writtenRevision) {
            claim(place, found, found.getValue());
        } else {
            services.denial(entry)
                    .ifPresentOrElse(this::onRefused, () -> complete(place, own.getHeader()));
        }
    }

    /// The client may have left before [#onCancelled] runs.
    private void complete(QueuePosition place, ResponseHeader header) {
        if (call.cancelled()) {
            onCancelled();
        } else if (end()) {
            reply.complete(response(place, header));
        }
    }

    private void onKeyLost() {
        if (end()) {
            reply.fail(keyLostError());
        }
    }

    private void onRefused(KvException refusal) {
        if (end()) {
            cleanUp();
            reply.fail(refusal);
        }
    }

    private void onCancelled() {
        if (end()) {
            cleanUp();
        }
    }

    /// Returns false if the call has already ended.
    private boolean end() {
        if (ended) {
            return false;
        }
        ended = true;
        queue.stopWaiting();
        return true;
    }

    private void cleanUp() {
        if (removal != null) {
            services.cleanUp(removal);
        }
    }
}
