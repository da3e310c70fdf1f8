package org.gridspace.server.service;

import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.wire.AccessRequest;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;
import org.gridspace.wire.RequestVisitor;

/**
 * Translates the requests of a session into engine commands. Requests that implement {@link Operation}, such as writes
 * and takes, share one command class that wraps the request. Requests that manage the session or its entry types are
 * converted to command classes of their own.
 *
 * @param session the session number
 * @param peer the client's address
 */
record RequestTranslator(long session, String peer) implements RequestVisitor<Command> {
    @Override
    public Command operation(Operation request) {
        return new Command.OfSession(session, RequestDefaults.withDefaults(request, peer));
    }

    @Override
    public Command openSession(Request.OpenSession request) {
        return new ServiceCommand.OpenSession(
                new SessionId(request.idHigh(), request.idLow()), RequestDefaults.sessionLease(request.leaseMillis()));
    }

    @Override
    public Command attachSession(Request.AttachSession request) {
        return new ServiceCommand.AttachSession(
                new SessionId(request.idHigh(), request.idLow()), request.eventsArrived());
    }

    @Override
    public Command closeSession(Request.CloseSession request) {
        return new IdempotentCommand.CloseSession(session);
    }

    @Override
    public Command abandonSession(Request.AbandonSession request) {
        return new IdempotentCommand.AbandonSession(session);
    }

    @Override
    public Command renewSession(Request.RenewSession request) {
        return new IdempotentCommand.RenewSession(session);
    }

    @Override
    public Command acknowledge(Request.Acknowledge request) {
        return new IdempotentCommand.Acknowledge(session, request.floor(), request.above());
    }

    @Override
    public Command defineType(Request.DefineType request) {
        return new IdempotentCommand.DefineType(session, request.type());
    }

    @Override
    public Command describeType(Request.DescribeType request) {
        return new IdempotentCommand.DescribeType(session, request.typeId());
    }

    @Override
    public Command cutShort(Request.CutShort request) {
        return new IdempotentCommand.CutShort(session, request.waits(), request.number());
    }

    @Override
    public Command introduce(Request.Introduce request) {
        throw noCommand(request);
    }

    @Override
    public Command ask(Request.Ask request) {
        throw noCommand(request);
    }

    @Override
    public Command findChunks(ChunkRequest.Find request) {
        throw noCommand(request);
    }

    @Override
    public Command putChunk(ChunkRequest.Put request) {
        throw noCommand(request);
    }

    @Override
    public Command getChunk(ChunkRequest.Get request) {
        throw noCommand(request);
    }

    @Override
    public Command getAnyChunk(ChunkRequest.GetAny request) {
        throw noCommand(request);
    }

    @Override
    public Command dropChunks(ChunkRequest.Drop request) {
        throw noCommand(request);
    }

    @Override
    public Command openInput(ChunkRequest.OpenInput request) {
        throw noCommand(request);
    }

    @Override
    public Command access(AccessRequest request) {
        throw noCommand(request);
    }

    private static IllegalArgumentException noCommand(Request request) {
        return new IllegalArgumentException(
                "internal error: cannot convert this request to a command of the space's engine: "
                        + request.getClass().getSimpleName());
    }

    @Override
    public Command takeCensus(Request.TakeCensus request) {
        return new IdempotentCommand.TakeCensus(session);
    }

    @Override
    public Command acknowledgeEvents(Request.AcknowledgeEvents request) {
        return new IdempotentCommand.AcknowledgeEvents(session, request.upTo());
    }
}
