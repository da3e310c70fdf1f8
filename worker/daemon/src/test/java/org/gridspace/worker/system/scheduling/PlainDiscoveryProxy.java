package org.gridspace.worker.system.scheduling;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.discovery.TrackerFrame;

/** Makes a tracker look like a standard lookup service, by removing the session format from discovery requests. */
final class PlainDiscoveryProxy implements AutoCloseable {
    private final TrackerAddress tracker;
    private final ServerSocket listener;

    PlainDiscoveryProxy(TrackerAddress tracker) throws IOException {
        this.tracker = tracker;
        listener = new ServerSocket(0, 0, InetAddress.getByName(tracker.host()));
        DaemonThreads.start("plain-discovery", this::serve);
    }

    TrackerAddress address() {
        return new TrackerAddress(tracker.host(), listener.getLocalPort());
    }

    private void serve() {
        while (!listener.isClosed()) {
            try (Socket client = listener.accept();
                    var server = new Socket(tracker.host(), tracker.port())) {
                forward(client, server);
            } catch (IOException ignored) {
                // The proxy was closed, or the client repeats its request.
            }
        }
    }

    private static void forward(Socket client, Socket server) throws IOException {
        var in = new DataInputStream(client.getInputStream());
        var out = new DataOutputStream(server.getOutputStream());
        int version = in.readInt();
        out.writeInt(version);
        if (version == 2) {
            in.skipNBytes((long) in.readUnsignedShort() * Long.BYTES);
            out.writeShort(1);
            out.writeLong(TrackerFrame.PLAIN_FORMAT);
        }
        server.getInputStream().transferTo(client.getOutputStream());
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
