package org.gridspace.benchmarks.peer;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.gridspace.benchmarks.client.ClientMain;
import org.gridspace.benchmarks.process.Child;
import org.gridspace.benchmarks.process.JavaCommand;
import org.gridspace.benchmarks.process.ProcessorTime;
import org.jspecify.annotations.Nullable;

/** A running server and the client processes that were started for it. Confined to one thread. */
public final class Seat implements AutoCloseable {
    private static final Duration ANSWERS_WITHIN = Duration.ofMinutes(1);

    private final PeerName name;
    private final @Nullable Child server;
    private final String address;
    private final JavaCommand clients;
    private final @Nullable Runnable beside;
    private final Deque<ClientProcess> open = new ArrayDeque<>();

    /**
     * Takes over what runs.
     *
     * @param server the server; null if none is needed
     * @param address what clients are told to connect to
     * @param clients how a client process is run
     * @param beside ends what else was started for it, if anything was
     */
    Seat(PeerName name, @Nullable Child server, String address, JavaCommand clients, @Nullable Runnable beside) {
        this.name = name;
        this.server = server;
        this.address = address;
        this.clients = clients;
        this.beside = beside;
    }

    /** Who serves. */
    public PeerName name() {
        return name;
    }

    /** Starts a client process; it ends with this if not before. */
    public ClientProcess client() throws IOException {
        var client = new ClientProcess(Child.start(name.text() + "'s client", clients.run(ClientMain.class, address)));
        open.push(client);
        return client;
    }

    /** The processor time that the server and its clients have had so far, with what they have started. */
    public ProcessorTime processorTime() throws IOException {
        List<Long> pids = new ArrayList<>();
        if (server != null) {
            pids.add(server.pid());
        }
        open.forEach(client -> pids.add(client.pid()));
        return ProcessorTime.ofTrees(pids);
    }

    /** The bytes in use on the server's heap after a collection. */
    public long heapUsed() throws Unavailable, InterruptedException {
        if (server == null) {
            throw new Unavailable("has no server");
        }
        try {
            server.send("heap");
            String answer = server.answer(ANSWERS_WITHIN);
            if (!answer.startsWith("heap ")) {
                throw new Unavailable(answer);
            }
            return Long.parseLong(answer.substring("heap ".length()));
        } catch (IOException e) {
            throw new Unavailable(String.valueOf(e.getMessage()), e);
        }
    }

    /** Ends the clients and the server. */
    @Override
    public void close() {
        open.forEach(ClientProcess::close);
        if (server != null) {
            server.close();
        }
        if (beside != null) {
            beside.run();
        }
    }
}
