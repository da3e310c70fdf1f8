package org.gridspace.code.result;

import java.io.IOException;

/** A stream that says which objects may be made. */
public interface Making {
    /**
     * The program's class of that name.
     *
     * @throws IOException if no object of it may be made
     */
    Class<?> plainClass(String name) throws IOException, ClassNotFoundException;

    /** An object was made; hears of each. */
    void made(Copy copy);
}
