package kv.integration.program;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.integration.program.PeerNetwork.Damage;

/// One connection between two members through a [PeerNetwork]. Its requests of Raft contain the id
/// of the sender, but others, such as that for the version, may come before them.
final class PeerConnection {

    private static final Pattern SENDER =
            Pattern.compile("(?i)\r\nX-Server-From: *([0-9a-f]+)\r\n");
    private static final int PIECE_BYTES = 16 << 10;

    private final PeerNetwork network;
    private final Socket caller;
    private final Socket member;
    private final String to;
    private final Optional<Damage> damage;
    private volatile String from = "";

    private PeerConnection(PeerNetwork network, Socket caller, Socket member, String to,
            String head) {
        this.network = network;
        this.caller = caller;
        this.member = member;
        this.to = to;
        noteSender(head);
        this.damage = head.startsWith("POST /raft/snapshot")
                ? network.nextDamage() : Optional.empty();
    }

    private void noteSender(String request) {
        Matcher sender = SENDER.matcher(request);
        if (sender.find()) {
            from = network.name(sender.group(1));
        }
    }

    /// Forwards bytes in both directions until the connection ends.
    static void carry(PeerNetwork network, Socket caller, String name, URI target) {
        try (caller; Socket member = new Socket(target.getHost(), target.getPort())) {
            byte[] head = head(caller.getInputStream());
            PeerConnection connection = new PeerConnection(network, caller, member, name,
                    new String(head, StandardCharsets.ISO_8859_1));
            network.begins(connection);
            Thread back = Thread.ofPlatform().daemon().start(connection::carryBack);
            connection.carryOn(head);
            back.join();
            network.ended(connection);
        } catch (IOException refused) {
            // The member is down, so close the connection, as if it had been refused.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Reads the header of the first request, and any bytes that arrive with it.
    private static byte[] head(InputStream input) throws IOException {
        var head = new ByteArrayOutputStream();
        byte[] piece = new byte[PIECE_BYTES];
        while (!head.toString(StandardCharsets.ISO_8859_1).contains("\r\n\r\n")) {
            int read = input.read(piece);
            if (read < 0) {
                break;
            }
            head.write(piece, 0, read);
        }
        return head.toByteArray();
    }

    private void carryOn(byte[] head) {
        try {
            long carried = head.length;
            network.travel(this, from, to);
            member.getOutputStream().write(head);
            byte[] piece = new byte[PIECE_BYTES];
            InputStream input = caller.getInputStream();
            for (int read = input.read(piece); read >= 0; read = input.read(piece)) {
                byte[] spoilt = spoil(Arrays.copyOf(piece, read), carried);
                carried += read;
                if (from.isEmpty()) {
                    noteSender(new String(piece, 0, read, StandardCharsets.ISO_8859_1));
                }
                network.travel(this, from, to);
                member.getOutputStream().write(spoilt);
            }
        } catch (IOException broken) {
            // The connection has ended.
        } finally {
            close();
        }
    }

    private byte[] spoil(byte[] piece, long before) throws IOException {
        if (damage.isPresent()) {
            long at = damage.get().at() - before;
            if (at >= 0 && at < piece.length && damage.get().ends()) {
                throw new IOException("cut off");
            } else if (at >= 0 && at < piece.length) {
                piece[(int) at] ^= 1;
            }
        }
        return piece;
    }

    private void carryBack() {
        try {
            byte[] piece = new byte[PIECE_BYTES];
            InputStream input = member.getInputStream();
            OutputStream output = caller.getOutputStream();
            for (int read = input.read(piece); read >= 0; read = input.read(piece)) {
                network.travel(this, to, from);
                output.write(piece, 0, read);
            }
        } catch (IOException broken) {
            // The connection has ended.
        } finally {
            close();
        }
    }

    boolean open() {
        return !caller.isClosed();
    }

    void close() {
        try (caller; member) {
            return;
        } catch (IOException e) {
            // The socket is already closed.
        }
    }
}
