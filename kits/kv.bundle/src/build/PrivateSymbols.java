import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// Keeps RocksDB's libraries for Linux from sharing variables with another copy in the process.
///
/// GCC marks some static variables as unique symbols. Linux then shares one instance among all
/// libraries, whatever class loader has loaded them, so two versions of RocksDB crash. This program
/// marks those symbols as weak, as the option `-fno-gnu-unique` would have done. Nothing else in
/// the libraries changes.
final class PrivateSymbols {

    // Offsets and values of 64-bit ELF.
    private static final int E_SHOFF = 40;
    private static final int E_SHNUM = 60;
    private static final int SECTION_BYTES = 64;
    private static final int SH_TYPE = 4;
    private static final int SH_OFFSET = 24;
    private static final int SH_SIZE = 32;
    private static final int SHT_DYNSYM = 11;
    private static final int SYMBOL_BYTES = 24;
    private static final int ST_INFO = 4;
    private static final int BINDING = 0xf0;
    private static final int UNIQUE = 0xa0;
    private static final int WEAK = 0x20;

    private PrivateSymbols() {
    }

    /// @param arguments the folder with the libraries, which are changed in place
    public static void main(String[] arguments) throws IOException {
        int total = 0;
        try (var files = Files.newDirectoryStream(Path.of(arguments[0]), "*.so")) {
            for (Path library : files) {
                try (var file = FileChannel.open(
                        library, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                    int changed = weaken(file.map(FileChannel.MapMode.READ_WRITE, 0, file.size())
                            .order(ByteOrder.LITTLE_ENDIAN));
                    // Only glibc has unique symbols.
                    require(changed > 0 || library.toString().endsWith("-musl.so"), library);
                    total += changed;
                }
            }
        }
        require(total > 0, Path.of(arguments[0]));
    }

    private static void require(boolean found, Path place) throws IOException {
        if (!found) {
            throw new IOException("found no unique symbol in " + place
                    + "; check with readelf --dyn-syms whether RocksDB still needs this step");
        }
    }

    /// Returns the number of changed symbols.
    private static int weaken(ByteBuffer elf) {
        int changed = 0;
        for (int i = 0; i < elf.getShort(E_SHNUM); i++) {
            int section = (int) elf.getLong(E_SHOFF) + i * SECTION_BYTES;
            if (elf.getInt(section + SH_TYPE) != SHT_DYNSYM) {
                continue;
            }
            int first = (int) elf.getLong(section + SH_OFFSET);
            for (int at = first; at < first + elf.getLong(section + SH_SIZE); at += SYMBOL_BYTES) {
                int info = elf.get(at + ST_INFO);
                if ((info & BINDING) == UNIQUE) {
                    elf.put(at + ST_INFO, (byte) (info & ~BINDING | WEAK));
                    changed++;
                }
            }
        }
        return changed;
    }
}
