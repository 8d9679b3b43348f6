package kv.admin.cluster;

import kv.admin.frame.Refusal;
import kv.admin.frame.Visit;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;

/// Ids of members in requests. They are hexadecimal texts, because numbers in browsers are
/// exact only up to 2^53. Stateless.
public final class Ids {

    private Ids() {
    }

    /// Returns an id from the parameters.
    ///
    /// @throws Refusal if it is not valid
    public static long parse(Visit visit, String name) {
        String text = visit.values().text(name);
        try {
            return Long.parseUnsignedLong(text, 16);
        } catch (NumberFormatException e) {
            throw Refusal.invalid(name + " must be a hexadecimal number, not \"" + text + "\".");
        }
    }

    /// The name of a member; its id if it has none.
    public static String name(ClusterView view, long id) {
        return view.member(id).map(MemberView::shownName).orElse(Long.toHexString(id));
    }

    /// Finds the member that the parameter `id` names.
    ///
    /// @throws Refusal if there is no such member
    public static MemberView member(ClusterView view, Visit visit) {
        return view.member(parse(visit, "id")).orElseThrow(() -> new Refusal(404,
                "There is no member " + visit.values().text("id") + "."));
    }
}
