package org.gridspace.verify.processes;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.List;
import org.gridspace.common.DaemonThreads;
import org.gridspace.verify.client.ClientCommand;
import org.gridspace.verify.client.ClientEvent;
import org.gridspace.verify.client.ClientProgram;

/** Starts and controls a test client process. Commands must be sent from a single thread. */
final class ClientProcessHandle {
    /** JVM options for a small process: a small heap and only the C1 compiler. */
    private static final List<String> JVM_OPTIONS = List.of("-Xmx64m", "-XX:TieredStopAtLevel=1");

    private static final long NUMBERS_PER_CLIENT = 1_000_000_000L;

    private final int number;
    private final int level;
    private final ManagedProcess program;
    private final ObjectOutputStream commands;

    ClientProcessHandle(RunContext context, int number, String tracker, ClientEventTimeline timeline)
            throws IOException {
        this.number = number;
        ProductRelease release = number % 2 == 0 ? context.release() : context.initialRelease();
        level = release.level();
        List<String> arguments = List.of(
                ClientProgram.class.getName(),
                tracker,
                context.topology().address(0),
                HostProcessHandle.SPACE,
                Long.toString(number * NUMBERS_PER_CLIENT));
        program = context.start("client" + number, release.testProgramCommand(), JVM_OPTIONS, arguments);
        DaemonThreads.start("client" + number, () -> read(timeline));
        commands = new ObjectOutputStream(program.process().getOutputStream());
        commands.flush();
    }

    private void read(ClientEventTimeline timeline) {
        try (var events = new ObjectInputStream(program.process().getInputStream())) {
            while (true) {
                timeline.told(number, (ClientEvent) events.readObject());
            }
        } catch (IOException | ClassNotFoundException e) {
            timeline.gone(number);
        }
    }

    int number() {
        return number;
    }

    /** Returns the feature level of the client's release. */
    int level() {
        return level;
    }

    ManagedProcess program() {
        return program;
    }

    /** Makes the client exit gracefully by closing its standard input. */
    void stop() throws IOException {
        commands.close();
    }

    /** Sends a command to the client. */
    void order(ClientCommand order) throws IOException {
        commands.writeObject(order);
        commands.flush();
    }
}
