package org.gridspace.debug;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.DataInputStream;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.gridspace.keys.Sockets;
import org.jspecify.annotations.Nullable;

/**
 * Lets debuggers take turns on the JDWP connection of a JVM. A JVM that has connected to its debugger never connects
 * again, so this class keeps the connection. When a debugger leaves, it does what {@code VirtualMachine.Dispose} would:
 * it clears the debugger's event requests, such as breakpoints, and resumes all threads. Thread-safe.
 */
final class DebuggerSessions {
    private static final byte[] HANDSHAKE = "JDWP-Handshake".getBytes(US_ASCII);

    // The offsets in a packet. A reply has its error code in place of the command.
    private static final int ID = 4;
    private static final int FLAGS = 8;
    private static final int COMMAND = 9;
    private static final int DATA = 11;
    private static final byte REPLY = (byte) 0x80;
    private static final int MAX_PACKET_BYTES = 1 << 28;

    // Each command is its command set in the high byte, and its number in the low byte.
    private static final short DISPOSE = 0x0106;
    private static final short SUSPEND_ALL = 0x0108;
    private static final short RESUME_ALL = 0x0109;
    private static final short RELEASE_EVENTS = 0x0110;
    private static final short SUSPEND_THREAD = 0x0b02;
    private static final short SET_REQUEST = 0x0f01;
    private static final short CLEAR_REQUEST = 0x0f02;

    private final Socket jvm;
    private final Lock turn = new ReentrantLock();
    private final Map<Integer, Command> unanswered = new HashMap<>(); // guarded by this, as are all below
    private final Set<EventRequest> requests = new HashSet<>();
    private @Nullable Socket debugger;
    private @Nullable ByteBuffer startEvent;
    private boolean hasHadDebugger;
    private boolean hasEnded;
    private int lastId;
    private int suspensions; // no thread has been suspended more often

    private record Command(Socket from, ByteBuffer packet) {}

    private record EventRequest(byte kind, int id) {}

    DebuggerSessions(Socket jvm) throws IOException {
        this.jvm = jvm;
        jvm.getOutputStream().write(HANDSHAKE);
        readHandshake(jvm);
    }

    /** Passes the JVM's replies and events on, until the JVM ends. */
    void readJvm() throws IOException {
        try {
            while (true) {
                ByteBuffer packet = read(jvm);
                if (packet.get(FLAGS) == REPLY) {
                    onReply(packet);
                } else {
                    onEvent(packet);
                }
            }
        } finally {
            synchronized (this) {
                hasEnded = true;
                if (debugger != null) {
                    Sockets.closeQuietly(debugger);
                }
            }
        }
    }

    /** Serves a debugger, after the previous one has left, and closes its connection. */
    void serve(Socket socket) {
        try (socket) {
            readHandshake(socket);
            turn.lock();
            try {
                runSession(socket);
            } finally {
                turn.unlock();
            }
        } catch (IOException e) {
            System.getLogger(DebuggerSessions.class.getName()).log(Level.DEBUG, "A debugger has left", e);
        }
    }

    private void runSession(Socket socket) throws IOException {
        ByteBuffer packet;
        try {
            attach(socket);
            for (packet = read(socket); packet.getShort(COMMAND) != DISPOSE; packet = read(socket)) {
                onCommand(socket, packet);
            }
        } finally {
            detach();
        }
        tell(socket, packet((short) 0, 0).putInt(ID, packet.getInt(ID)).put(FLAGS, REPLY));
    }

    private synchronized void attach(Socket socket) throws IOException {
        if (hasEnded) {
            throw new IOException("the debugged process has ended");
        }
        socket.getOutputStream().write(HANDSHAKE);
        debugger = socket;
        hasHadDebugger = true;
        if (startEvent != null) {
            onEvent(startEvent);
            startEvent = null;
        }
    }

    private synchronized void detach() throws IOException {
        debugger = null;
        for (EventRequest request : requests) {
            clear(request);
        }
        requests.clear();
        send(packet(RELEASE_EVENTS, 0));
        for (; suspensions > 0; suspensions--) {
            send(packet(RESUME_ALL, 0));
        }
    }

    private synchronized void onCommand(Socket from, ByteBuffer packet) throws IOException {
        short command = packet.getShort(COMMAND);
        if (command == SUSPEND_ALL || command == SUSPEND_THREAD) {
            suspensions++;
        } else if (command == RESUME_ALL) {
            suspensions = Math.max(0, suspensions - 1);
        } else if (command == CLEAR_REQUEST && packet.limit() > DATA + Integer.BYTES) {
            requests.remove(new EventRequest(packet.get(DATA), packet.getInt(DATA + 1)));
        }
        send(ByteBuffer.wrap(packet.array().clone()));
        unanswered.put(lastId, new Command(from, packet));
    }

    private synchronized void onReply(ByteBuffer reply) throws IOException {
        Command command = unanswered.remove(reply.getInt(ID));
        if (command == null) {
            return;
        }
        boolean isSet = command.packet.getShort(COMMAND) == SET_REQUEST && reply.limit() >= DATA + Integer.BYTES;
        EventRequest request = isSet ? new EventRequest(command.packet.get(DATA), reply.getInt(DATA)) : null;
        if (command.from.equals(debugger)) {
            if (request != null) {
                requests.add(request);
            }
            tell(command.from, reply.putInt(ID, command.packet.getInt(ID)));
        } else if (request != null) {
            clear(request);
        }
    }

    private synchronized void onEvent(ByteBuffer event) throws IOException {
        boolean suspends = event.limit() > DATA && event.get(DATA) != 0;
        if (debugger != null) {
            suspensions += suspends ? 1 : 0;
            tell(debugger, event);
        } else if (suspends && hasHadDebugger) {
            send(packet(RESUME_ALL, 0));
        } else if (suspends) {
            startEvent = event;
        }
    }

    private void clear(EventRequest request) throws IOException {
        send(packet(CLEAR_REQUEST, 1 + Integer.BYTES).put(DATA, request.kind).putInt(DATA + 1, request.id));
    }

    /** Sends a command under a new ID, so that a late reply cannot reach the next debugger. */
    private void send(ByteBuffer command) throws IOException {
        jvm.getOutputStream().write(command.putInt(ID, ++lastId).array());
    }

    private static void tell(Socket debugger, ByteBuffer packet) {
        try {
            debugger.getOutputStream().write(packet.array());
        } catch (IOException e) {
            Sockets.closeQuietly(debugger); // ends its session
        }
    }

    private static ByteBuffer packet(short command, int dataBytes) {
        return ByteBuffer.allocate(DATA + dataBytes).putInt(0, DATA + dataBytes).putShort(COMMAND, command);
    }

    private static void readHandshake(Socket from) throws IOException {
        from.setTcpNoDelay(true);
        if (!Arrays.equals(from.getInputStream().readNBytes(HANDSHAKE.length), HANDSHAKE)) {
            throw new IOException("the peer has sent no JDWP handshake");
        }
    }

    private static ByteBuffer read(Socket from) throws IOException {
        var in = new DataInputStream(from.getInputStream());
        int length = in.readInt();
        if (length < DATA || length > MAX_PACKET_BYTES) {
            throw new IOException("a JDWP packet cannot have " + length + " bytes");
        }
        ByteBuffer packet = ByteBuffer.allocate(length).putInt(0, length);
        in.readFully(packet.array(), ID, length - ID);
        return packet;
    }
}
