package org.gridspace.server.engine.image;

import java.io.IOException;
import org.gridspace.server.bytes.BlockWriter;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.work.SpaceState;
import org.gridspace.wire.WireLimits;

/** From version 3 on: the text that says who may do what, if the space was given one. One item. */
final class AccessSection implements ImageSection {
    private final String text;

    AccessSection(SpaceState state) {
        text = state.access();
    }

    @Override
    public void write(BlockWriter out) throws IOException {
        out.begin(Kinds.ACCESS);
        if (!text.isEmpty()) {
            out.sink().string(text, WireLimits.ACCESS_CHARS);
            out.endItem();
        }
    }

    static void read(ByteSource source, Restoration to) throws MalformedBytesException {
        to.state().access(source.string(WireLimits.ACCESS_CHARS, "rights"));
    }
}
