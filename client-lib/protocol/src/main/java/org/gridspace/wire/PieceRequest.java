package org.gridspace.wire;

import java.util.List;
import org.gridspace.vocabulary.PieceName;

/**
 * About pieces of something large, which are on the disks of a space's hosts and no business of the space's: on a connection for nothing else, without a session
 * ({@link ClientPreface#FOR_PIECES}). Answered in their order.
 */
public sealed interface PieceRequest extends Request {
    @Override
    default int since() {
        return 2;
    }

    /** Asks which of these pieces aren't there. The others stay for some time from now on. Answer: {@link Reply.PiecesMissing}. */
    record Find(long sequence, List<PieceName> names) implements PieceRequest {
        /** Copies the list. */
        public Find {
            names = List.copyOf(names);
        }

        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.findPieces(this);
        }
    }

    /** Brings a piece, 1 to {@link WireLimits#PIECE_BYTES} long. Answer: {@link Reply.Done}. */
    record Put(long sequence, PieceName name, byte[] bytes) implements PieceRequest {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.putPiece(this);
        }
    }

    /** Wants a piece. Answer: {@link Reply.PieceIs}, or {@link Reply.PiecesMissing}. */
    record Get(long sequence, PieceName name) implements PieceRequest {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.getPiece(this);
        }
    }

    /** Takes back one {@link Find} or {@link Put}: pieces that nobody else has asked for or brought may go. Answer: {@link Reply.Done}. */
    record Drop(long sequence, List<PieceName> names) implements PieceRequest {
        /** Copies the list. */
        public Drop {
            names = List.copyOf(names);
        }

        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.dropPieces(this);
        }
    }

    /**
     * Has an input of its job be there as a file or a folder. Said by a task to its worker only; hosts know nothing of it. Answer: {@link Reply.InputIs}.
     *
     * @param sequence which request
     * @param input its name, at most {@link WireLimits#INPUT_NAME} characters
     */
    record OpenInput(long sequence, String input) implements PieceRequest {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.openInput(this);
        }
    }
}
