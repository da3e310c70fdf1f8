package org.gridspace.client.piece;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import org.gridspace.client.session.PieceLine;
import org.gridspace.vocabulary.PieceName;
import org.gridspace.wire.PieceRequest;
import org.gridspace.wire.Reply;

/**
 * What is too large for an entry, on the disks of a space's hosts. It stays there for an hour after somebody stored it, or asked for it, the last time. Thread-safe. Calls wait; they fail with an
 * {@code IOException} that says why: with a {@link java.net.ProtocolException} if the space is of a release without such things.
 */
public final class Pieces implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Pieces.class.getName());
    /** A host may have to give so many to others before it answers, within the time that clients wait. */
    private static final int AT_ONCE = 16;

    private final IdleLines lines;
    private final Pauses time;

    /** Connects to one of the space's hosts. */
    @FunctionalInterface
    public interface Opening {
        /** A new line. */
        PieceLine open() throws IOException;
    }

    /** Those to which these lines lead. */
    public Pieces(Opening opening) {
        this(opening, Pauses.REAL);
    }

    Pieces(Opening opening, Pauses time) {
        this.lines = new IdleLines(opening, time);
        this.time = time;
    }

    private PatientLine line(LongPredicate goesOn) {
        return new PatientLine(lines, time, goesOn);
    }

    /** Stores what is written, in pieces that aren't there yet; {@link PieceOutput#finish} says what it's called. */
    public PieceOutput store() {
        return new PieceOutput(line(PatientLine.HALF_A_MINUTE));
    }

    /** Reads what is stored. What comes is what was written, or an {@code IOException}: a {@link NotThere} if it's gone. */
    public PieceInput read(StoredBytes what) {
        return read(what, PatientLine.HALF_A_MINUTE);
    }

    /**
     * As {@link #read(StoredBytes)}, for somebody who can't do without.
     *
     * @param goesOn whether to go on trying when hosts have been out of reach for so many nanoseconds, 0 at first; nothing goes on after {@link #close}
     */
    public PieceInput read(StoredBytes what, LongPredicate goesOn) {
        return new PieceInput(line(goesOn), what);
    }

    /** Has it kept for another hour; answers whether all of it is there. */
    public boolean renew(StoredBytes what) throws IOException {
        boolean isComplete = true;
        try (PatientLine line = line(PatientLine.HALF_A_MINUTE)) {
            for (List<PieceName> names : parts(line, what)) {
                isComplete &= renew(line, names);
            }
        } catch (NotThere e) {
            return false;
        }
        return isComplete;
    }

    /** Asking for a piece is to want it once more. That is taken back: whoever has stored it drops it once, however often it was renewed. */
    private static boolean renew(PatientLine line, List<PieceName> names) throws IOException {
        Reply reply = line.attempt(
                now -> now.ask(number -> new PieceRequest.Find(number, names)).answer());
        if (!(reply instanceof Reply.PiecesMissing missing)) {
            throw new IOException("an answer that makes no sense");
        }
        List<PieceName> found = new ArrayList<>(names);
        found.removeAll(missing.names());
        if (!found.isEmpty()) {
            try {
                drop(line, found);
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "pieces stay for their hour, whoever drops them", e);
            }
        }
        return missing.names().isEmpty();
    }

    /** Whoever stored it, or had it stored for himself, needs it no more. It stays if others have stored the same. */
    public void drop(StoredBytes what) throws IOException {
        try (PatientLine line = line(PatientLine.HALF_A_MINUTE)) {
            for (List<PieceName> names : parts(line, what)) {
                drop(line, names);
            }
        }
    }

    private static void drop(PatientLine line, List<PieceName> names) throws IOException {
        line.attemptOnce(
                now -> now.ask(number -> new PieceRequest.Drop(number, names)).answer());
    }

    /** Closes connections that lie idle; what is under way goes on as long as its own lasts. */
    @Override
    public void close() {
        lines.close();
    }

    /** All its pieces, those of lists included, each once however often it occurs: as often as {@link PieceOutput} has wanted it. */
    private static List<List<PieceName>> parts(PatientLine line, StoredBytes what) throws IOException {
        Set<PieceName> names = new LinkedHashSet<>();
        collect(line, what, names);
        List<PieceName> all = List.copyOf(names);
        List<List<PieceName>> parts = new ArrayList<>();
        for (int from = 0; from < all.size(); from += AT_ONCE) {
            parts.add(all.subList(from, Math.min(all.size(), from + AT_ONCE)));
        }
        return parts;
    }

    private static void collect(PatientLine line, StoredBytes what, Set<PieceName> names) throws IOException {
        if (what.length() == 0) {
            return;
        }
        if (what.isOnePiece()) {
            names.add(what.root());
            return;
        }
        collect(line, what.list(), names);
        var list = new PieceInput(line, what.list());
        for (long left = what.pieces(); left > 0; left--) {
            names.add(PieceName.read(ByteBuffer.wrap(list.readNBytes(PieceName.BYTES))));
        }
    }
}
