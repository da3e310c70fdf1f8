package org.gridspace.wire;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.vocabulary.ChunkHash;

/** Decodes requests for chunks of large values, and encodes and decodes chunk hashes. Stateless. */
final class ChunkCodec {
    private ChunkCodec() {}

    /** Reads the body of a chunk request whose opcode and sequence number have already been read. */
    static ChunkRequest read(int opcode, long sequence, WireReader in) throws WireFormatException {
        return switch (opcode) {
            case Opcode.FIND_CHUNKS -> new ChunkRequest.Find(sequence, readHashes(in));
            case Opcode.PUT_CHUNK -> new ChunkRequest.Put(sequence, readHash(in), readChunk(in));
            case Opcode.GET_CHUNK -> new ChunkRequest.Get(sequence, readHash(in));
            case Opcode.GET_ANY_CHUNK -> new ChunkRequest.GetAny(sequence, readHashes(in), in.number());
            case Opcode.DROP_CHUNKS -> new ChunkRequest.Drop(sequence, readHashes(in));
            case Opcode.OPEN_INPUT ->
                new ChunkRequest.OpenInput(sequence, in.string(WireLimits.INPUT_NAME, "input name"));
            default -> throw new WireFormatException("unknown request opcode " + opcode);
        };
    }

    static void write(ChunkHash name, WireWriter out) {
        out.u64(name.a());
        out.u64(name.b());
        out.u64(name.c());
        out.u64(name.d());
    }

    static void write(List<ChunkHash> names, WireWriter out) {
        out.number(names.size());
        names.forEach(name -> write(name, out));
    }

    static ChunkHash readHash(WireReader in) throws WireFormatException {
        return new ChunkHash(in.u64(), in.u64(), in.u64(), in.u64());
    }

    static List<ChunkHash> readHashes(WireReader in) throws WireFormatException {
        int count = in.count(WireLimits.CHUNKS, ChunkHash.BYTES, "chunks");
        var names = new ArrayList<ChunkHash>(count);
        for (int i = 0; i < count; i++) {
            names.add(readHash(in));
        }
        return names;
    }

    /** Reads a chunk, which must have at least one byte. */
    static byte[] readChunk(WireReader in) throws WireFormatException {
        byte[] chunk = in.bytes(WireLimits.CHUNK_BYTES, "chunk size");
        if (chunk.length == 0) {
            throw new WireFormatException("a chunk transfer message contains no data");
        }
        return chunk;
    }
}
