package org.gridspace.benchmarks.peer;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.gridspace.benchmarks.process.Supervised;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.GridNetwork;

/**
 * Main class of a TCP echo server that uses one thread per connection. The process exits when its standard input is
 * closed.
 */
public final class EchoServer {
    private static final int BUFFER_BYTES = 4096;

    private EchoServer() {}

    /** Serves connections until standard input is closed. */
    public static void main(String[] args) throws IOException {
        PrintStream out = System.out;
        Supervised.exitOnEndOfInput(out);
        var listening = new ServerSocket(0, 128, InetAddress.getByName(GridNetwork.LOOPBACK));
        out.println("@ready " + GridNetwork.LOOPBACK + ":" + listening.getLocalPort());
        out.flush();
        while (!listening.isClosed()) {
            Socket socket = listening.accept();
            DaemonThreads.start("gridspace-echo", () -> echo(socket, out));
        }
    }

    private static void echo(Socket socket, PrintStream out) {
        try (socket) {
            socket.setTcpNoDelay(true);
            InputStream from = socket.getInputStream();
            OutputStream to = socket.getOutputStream();
            var buffer = new byte[BUFFER_BYTES];
            for (int read = from.read(buffer); read >= 0; read = from.read(buffer)) {
                to.write(buffer, 0, read);
            }
        } catch (IOException e) {
            out.println("a connection failed: " + e);
        }
    }
}
