package org.gridspace.travel;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import org.gridspace.task.SerializedOptional;

/**
 * An object output stream that can also serialize {@code Optional} values. Confined to one thread.
 */
public class ValueOutputStream extends ObjectOutputStream {
    /** Creates a stream that writes Java serialization data. */
    public ValueOutputStream(OutputStream out) throws IOException {
        super(out);
        enableReplaceObject(true);
    }

    @Override
    protected Object replaceObject(Object written) throws IOException {
        return SerializedOptional.inPlaceOf(written);
    }
}
