package org.gridspace.local.inprocess.reading;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** A task with the values of static fields. They are passed over: here the fields are the program's own, and have theirs. */
final class Parcel implements Serializable {
    private static final long serialVersionUID = 1L;

    @SuppressWarnings("UnusedVariable") // has its place in the stream
    private byte @Nullable [] constant;

    @SuppressWarnings("UnusedVariable")
    private byte @Nullable [] changing;

    private byte @Nullable [] task;
    private transient @Nullable Object opened;

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        opened = task == null ? null : ((TaskReader) in).readWithin(task);
    }

    private @Nullable Object readResolve() {
        return opened;
    }
}
