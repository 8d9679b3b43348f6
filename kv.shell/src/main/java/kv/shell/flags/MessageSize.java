package kv.shell.flags;

import kv.api.text.SizeText;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Reads the size limit of a message: bytes as with etcdctl, or a size with a unit. Stateless.
public final class MessageSize implements ITypeConverter<Integer> {

    @Override
    public Integer convert(String text) {
        try {
            return Integer.valueOf(text);
        } catch (NumberFormatException noNumber) {
            long bytes = SizeText.parse(text).orElseThrow(() -> new TypeConversionException(
                    "\"" + text + "\" is not a size, such as 512KiB or 4MiB"));
            // No message can be larger, so a higher limit has the same effect.
            return (int) Math.min(bytes, Integer.MAX_VALUE);
        }
    }
}
