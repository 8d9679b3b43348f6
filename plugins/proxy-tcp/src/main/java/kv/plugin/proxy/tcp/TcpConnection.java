package kv.plugin.proxy.tcp;

import java.io.IOException;
import java.net.Socket;
import jdk.net.ExtendedSocketOptions;
import kv.api.spi.program.RemotePort;

/// A connection from a client, or to an endpoint of the form `host:port`.
record TcpConnection(Socket socket) implements RemotePort.Connection {

    /// Idle time after which TCP probes the other side, and interval between the probes, as in
    /// etcd. The system's default of two hours is longer than firewalls remember a connection.
    private static final int KEEP_ALIVE_SECONDS = 15;

    /// Sets the options of a connected socket, or closes it if that fails.
    static TcpConnection of(Socket socket) throws IOException {
        try {
            socket.setTcpNoDelay(true);
            socket.setKeepAlive(true);
            if (socket.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
                socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEP_ALIVE_SECONDS);
                socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, KEEP_ALIVE_SECONDS);
            }
            return new TcpConnection(socket);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    @Override
    public int read(byte[] buffer) throws IOException {
        return socket.getInputStream().read(buffer);
    }

    @Override
    public void write(byte[] buffer, int length) throws IOException {
        socket.getOutputStream().write(buffer, 0, length);
    }

    @Override
    public void shutdownOutput() throws IOException {
        socket.shutdownOutput();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
