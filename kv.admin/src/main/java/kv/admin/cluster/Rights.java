package kv.admin.cluster;

import java.util.List;
import kv.admin.frame.Visit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthUserListRequest;
import kv.api.service.AuthService;
import kv.client.access.AccessReader;
import kv.client.keys.KeyRange;

/// Asks the cluster what the user of a request may see. Stateless.
public final class Rights {

    private Rights() {
    }

    /// The keys that the user may read.
    public static List<KeyRange> readable(Visit visit) {
        return new AccessReader(visit.cluster()).readable(visit.user());
    }

    /// Protects what the member knows itself, such as its log, which contains keys. While the
    /// cluster does not check rights, everybody may see it.
    ///
    /// @throws KvException if the user has not the role `root`
    public static void requireRoot(Visit visit) {
        visit.ask(AuthService.class, AuthService::userList,
                AuthUserListRequest.getDefaultInstance());
    }
}
