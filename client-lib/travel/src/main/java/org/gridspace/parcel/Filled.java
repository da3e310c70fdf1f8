package org.gridspace.parcel;

import java.io.Serializable;

/** Comes before the values of static fields: as soon as it is read the initializers of their classes leave these alone. */
public final class Filled implements Serializable {
    private static final long serialVersionUID = 1L;

    private final String[] types;

    /** @param types the classes' names */
    public Filled(String[] types) {
        this.types = types;
    }

    private Object readResolve() {
        StaticFields.fill(types);
        return this;
    }
}
