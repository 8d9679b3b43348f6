package kv.shell.command;

import com.google.protobuf.ByteString;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.client.keys.KeyRange;
import kv.client.keys.Separator;
import kv.client.values.ValueForms;
import kv.shell.report.KeyText;
import kv.shell.session.CommandFailure;
import kv.shell.session.ConnectedKeys;

/// Tells a person why `get` has printed nothing or nothing readable, or `del` has deleted nothing.
///
/// @param revision the revision that the command has seen; 0 for the newest
record KeyHints(Kvsh kvsh, long revision) {

    void afterDel(ByteString key) {
        kvsh.err().println(missingKeyHint(key, "del", "deletes"));
    }

    void afterGet(RangeRequest request, RangeResponse response) {
        if (response.getCount() == 0 && response.getKvsCount() == 0) {
            kvsh.err().println(request.getRangeEnd().isEmpty()
                    ? missingKeyHint(request.getKey(), "get", "reads")
                    : "There are no keys in this range.");
        } else if (kvsh.formatName().equals("simple") && response.getKvsList().stream()
                .anyMatch(pair -> ValueForms.kubernetesTitle(pair.getValue()).isPresent())) {
            kvsh.err().println("Add -w decoded to read objects of Kubernetes as YAML.");
        }
    }

    private String missingKeyHint(ByteString key, String command, String verb) {
        ByteString slash = Separator.SLASH.text();
        String name = KeyText.of(key);
        ByteString folder = key.endsWith(slash) ? key : key.concat(slash);
        if (hasKeys(folder)) {
            // Without the slash, the prefix would also match the folder's neighbours.
            return name + " is a folder: ls lists its keys, and " + command + " --prefix " + verb
                    + (key.equals(folder) ? " them." : " them if you add the last /.");
        }
        return "There is no key " + name + (name.contains("*")
                ? ". A * is no pattern: use --prefix or find."
                : hasKeys(key) ? ", but --prefix " + verb + " keys that begin so." : ".");
    }

    private boolean hasKeys(ByteString prefix) {
        RangeRequest any = KeyRange.prefix(prefix).request().setKeysOnly(true).setLimit(1)
                .setRevision(revision).setSerializable(true).build();
        try (ConnectedKeys keys = new ConnectedKeys(kvsh.connection())) {
            return keys.range(any).getKvsCount() > 0;
        } catch (KvException | CommandFailure refusal) {
            // The command has succeeded, also if the user may read only that one key.
            return false;
        }
    }
}
