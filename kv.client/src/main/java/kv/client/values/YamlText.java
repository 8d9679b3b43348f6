package kv.client.values;

import java.util.HexFormat;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.representer.StandardRepresenter;

/// Writes YAML that has the same meaning in YAML 1.1, which kubectl reads, and in 1.2. The library
/// quotes only what JSON would misread. Used by one thread.
final class YamlText extends StandardRepresenter {

    private static final DumpSettings SETTINGS =
            DumpSettings.builder().setDefaultFlowStyle(FlowStyle.BLOCK).build();
    private static final Pattern NON_STRING_SCALAR = Pattern.compile("""
            y | n | yes | no | on | off | true | false | null | ~ | = | <<
            | [-+]? ( 0[xob][-+0-9a-f_]++ | \\.inf | \\.nan )
            | [-+]? [0-9_:]*+ ( \\.[0-9_]*+ )? ( (?<=[0-9_.]) e[-+]?[0-9_]++ )?
            | [0-9]{4}-[0-9]{1,2}-[0-9]{1,2} ( [t\\s].* )?
            """, Pattern.COMMENTS | Pattern.CASE_INSENSITIVE);
    /// Characters that end a line only in YAML 1.1. They need quotes, in which they can be escaped.
    private static final Pattern LINE_END = Pattern.compile("[\\x85\\p{Zl}\\p{Zp}]");

    private YamlText() {
        super(SETTINGS);
    }

    static String of(Object object) {
        return LINE_END.matcher(new Dump(SETTINGS, new YamlText()).dumpToString(object))
                .replaceAll(end -> "\\\\u" + HexFormat.of().toHexDigits(end.group().charAt(0)));
    }

    @Override
    protected Node representScalar(Tag tag, String value, ScalarStyle style) {
        if (tag.equals(Tag.FLOAT) && !value.contains(".")) {
            // A float of YAML 1.1 needs a decimal point.
            return super.representScalar(tag, value.replaceFirst("E|$", ".0$0"), style);
        }
        boolean quoted = tag.equals(Tag.STR)
                && (NON_STRING_SCALAR.matcher(value).matches() || LINE_END.matcher(value).find());
        return super.representScalar(tag, value, quoted ? ScalarStyle.DOUBLE_QUOTED : style);
    }
}
