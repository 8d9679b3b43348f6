package kv.server.port;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import kv.net.IpAddresses;
import kv.net.Url;

/// Finds the process that listens at a TCP address, from `/proc` on Linux. Processes of other users
/// and in other network namespaces are not found. `localhost` stands for 127.0.0.1, as it does for
/// a listener, and any other host name for all addresses.
public final class PortHolder {

    private static final String LISTENING = "0A";
    private static final int LOCAL_ADDRESS = 1;
    private static final int STATE = 3;
    private static final int INODE = 9;
    private static final int WORD_DIGITS = 8;

    private PortHolder() {
    }

    /// Describes the process, such as `pid 4711 (etcd)`; empty if it is not found.
    public static Optional<String> of(Url url) {
        return pidOf(url).flatMap(pid -> {
            try {
                String name = Files.readString(Path.of("/proc", pid.toString(), "comm")).strip();
                return Optional.of("pid " + pid + " (" + name + ")");
            } catch (IOException e) {
                return Optional.empty();
            }
        });
    }

    /// The id of the process; empty if it is not found.
    public static Optional<Long> pidOf(Url url) {
        try {
            Set<String> sockets = sockets(url);
            return sockets.isEmpty() ? Optional.empty() : holder(sockets);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Set<String> sockets(Url url) throws IOException {
        String ending = String.format(Locale.ROOT, ":%04X", url.port());
        String host = url.host().equals("localhost") ? "127.0.0.1" : url.host();
        Optional<InetAddress> wanted =
                IpAddresses.parse(host).filter(address -> !address.isAnyLocalAddress());
        Set<String> sockets = new HashSet<>();
        for (String protocol : List.of("tcp", "tcp6")) {
            Path table = Path.of("/proc/self/net", protocol);
            if (Files.isReadable(table)) {
                Files.readAllLines(table).stream().map(line -> line.strip().split("\\s+"))
                        .filter(columns -> columns.length > INODE
                                && columns[STATE].equals(LISTENING)
                                && columns[LOCAL_ADDRESS].endsWith(ending)
                                && (wanted.isEmpty()
                                        || covers(columns[LOCAL_ADDRESS], wanted.get())))
                        .forEach(columns -> sockets.add("socket:[" + columns[INODE] + "]"));
            }
        }
        return sockets;
    }

    /// @param column has the address as hexadecimal words of 32 bits in the machine's byte order
    private static boolean covers(String column, InetAddress wanted) {
        String words = column.substring(0, column.indexOf(':'));
        ByteBuffer bytes = ByteBuffer.allocate(words.length() / 2).order(ByteOrder.nativeOrder());
        for (int at = 0; at < words.length(); at += WORD_DIGITS) {
            bytes.putInt(HexFormat.fromHexDigits(words, at, at + WORD_DIGITS));
        }
        try {
            InetAddress bound = InetAddress.getByAddress(bytes.array());
            return bound.isAnyLocalAddress() || bound.equals(wanted);
        } catch (UnknownHostException unknownLength) {
            return false;
        }
    }

    private static Optional<Long> holder(Set<String> sockets) throws IOException {
        try (DirectoryStream<Path> processes =
                Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (Path process : processes) {
                if (holds(process, sockets)) {
                    return Optional.of(Long.valueOf(process.getFileName().toString()));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean holds(Path process, Set<String> sockets) {
        try (DirectoryStream<Path> open = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path descriptor : open) {
                if (sockets.contains(Files.readSymbolicLink(descriptor).toString())) {
                    return true;
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            return false; // not ours to see, or gone meanwhile
        }
        return false;
    }
}
