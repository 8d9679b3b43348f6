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

/// Tells a person why `get` has printed nothing, or nothing readable.
///
/// @param request what `get` has asked for
record GetHints(Kvsh kvsh, RangeRequest request) {

    void print(RangeResponse response) {
        if (response.getCount() == 0 && response.getKvsCount() == 0) {
            kvsh.err().println(request.getRangeEnd().isEmpty() ? missingKeyHint()
                    : "There are no keys in this range.");
        } else if (kvsh.formatName().equals("simple") && response.getKvsList().stream()
                .anyMatch(pair -> ValueForms.kubernetesTitle(pair.getValue()).isPresent())) {
            kvsh.err().println("Add -w decoded to read objects of Kubernetes as YAML.");
        }
    }

    private String missingKeyHint() {
        ByteString key = request.getKey();
        ByteString slash = Separator.SLASH.text();
        String name = KeyText.of(key);
        if (hasKeys(key.endsWith(slash) ? key : key.concat(slash))) {
            return name + " is a folder: ls lists its keys, and get --prefix reads them.";
        }
        return "There is no key " + name + (name.contains("*")
                ? ". A * is no pattern: use --prefix or find."
                : hasKeys(key) ? ", but --prefix reads keys that begin so." : ".");
    }

    private boolean hasKeys(ByteString prefix) {
        RangeRequest any = KeyRange.prefix(prefix).request().setKeysOnly(true).setLimit(1)
                .setRevision(request.getRevision()).setSerializable(true).build();
        try (ConnectedKeys keys = new ConnectedKeys(kvsh.connection())) {
            return keys.range(any).getKvsCount() > 0;
        } catch (KvException | CommandFailure refusal) {
            // The command has succeeded, also if the user may read only that one key.
            return false;
        }
    }
}
