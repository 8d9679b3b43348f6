package kv.admin.access;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import kv.admin.frame.Call;
import kv.client.safety.GraveAction;

/// The questions before grave actions. The page itself asks those for which the API demands no
/// confirmation, because scripts rely on that.
///
/// @param templates by the name of the action, with `%s` for each detail
record Questions(Map<String, String> templates) {

    static Call call() {
        return Call.read("access/questions", "Lists the questions that come before grave actions.")
                .returns(Questions.class, visit -> new Questions(Arrays.stream(GraveAction.values())
                        .collect(Collectors.toMap(GraveAction::name, GraveAction::template))));
    }
}
