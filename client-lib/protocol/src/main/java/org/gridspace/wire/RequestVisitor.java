package org.gridspace.wire;

/** A visitor for requests, with one method for each request type that is not an {@link Operation}. */
public interface RequestVisitor<R> {
    /** Visits any operation. Use {@link OperationHandlers} to dispatch on its type. */
    R operation(Operation request);

    R openSession(Request.OpenSession request);

    R attachSession(Request.AttachSession request);

    R closeSession(Request.CloseSession request);

    R abandonSession(Request.AbandonSession request);

    R renewSession(Request.RenewSession request);

    R acknowledge(Request.Acknowledge request);

    R defineType(Request.DefineType request);

    R describeType(Request.DescribeType request);

    R takeCensus(Request.TakeCensus request);

    R introduce(Request.Introduce request);

    R ask(Request.Ask request);

    R cutShort(Request.CutShort request);

    R acknowledgeEvents(Request.AcknowledgeEvents request);

    R findChunks(ChunkRequest.Find request);

    R putChunk(ChunkRequest.Put request);

    R getChunk(ChunkRequest.Get request);

    R getAnyChunk(ChunkRequest.GetAny request);

    R dropChunks(ChunkRequest.Drop request);

    R openInput(ChunkRequest.OpenInput request);

    R access(AccessRequest request);
}
