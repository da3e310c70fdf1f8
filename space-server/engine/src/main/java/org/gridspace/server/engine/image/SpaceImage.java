package org.gridspace.server.engine.image;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import org.gridspace.server.bytes.BlockReader;
import org.gridspace.server.bytes.BlockWriter;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Level;
import org.gridspace.server.engine.work.SpaceState;

/**
 * The whole state of a space at one moment. Immutable: the engine goes on meanwhile, and copies what the image shares with it
 * before it changes that. Canonical: engines that have lived through the same commands, or were restored from images of such
 * engines, have equal bytes, whatever their hash seeds and the order of their tables. {@code docs/storage-format.md} describes
 * them. Safe to be written from any thread, also more than once.
 */
public final class SpaceImage {
    private static final long MAGIC = 0x4772_6964_496d_6731L; // GridImg1

    private final int level;
    private final List<ImageSection> sections;

    private SpaceImage(int level, List<ImageSection> sections) {
        this.level = level;
        this.sections = sections;
    }

    /** Catches an engine's state, on the engine's thread. */
    public static SpaceImage of(SpaceState state) {
        var sessions = new SessionSection(state);
        var scopes = new ScopeSection(state);
        var grants = new GrantSection(state);
        var waits = new WaitSection(state);
        var entries = new EntrySection(state);
        return new SpaceImage(
                state.turn().level(),
                List.of(
                        new SpaceSection(state),
                        new TypeSection(state),
                        sessions::writeSessions,
                        new TransactionSection(state),
                        scopes::writeLedgers,
                        scopes::writeScopes,
                        sessions::writeReceipts,
                        grants::writeRegistrations,
                        grants::writeMatchSets,
                        sessions::writeEvents,
                        waits,
                        entries,
                        new LockSection(state),
                        waits::writeRepeated,
                        new HeapSection(state),
                        new TallySection(state),
                        new AccessSection(state),
                        entries::writeParties));
    }

    /** Writes the state in the version that is the space's level; the stream is neither flushed nor closed. */
    public void writeTo(OutputStream out) throws IOException {
        var blocks = new BlockWriter(out, MAGIC, level);
        for (ImageSection section : sections) {
            section.write(blocks);
        }
        blocks.finish();
    }

    /** Puts the state that an image holds into an engine, which is new. */
    public static void restore(InputStream in, SpaceState state) throws IOException {
        var blocks = new BlockReader(in, MAGIC, Level.OLDEST, Level.NEWEST);
        state.turn().level(blocks.version());
        var restoration = new Restoration(state);
        while (blocks.next()) {
            restoration.read(blocks.kind(), blocks.block());
        }
        String missing = restoration.finish();
        if (!missing.isEmpty()) {
            throw new MalformedBytesException(missing, blocks.position());
        }
    }
}
