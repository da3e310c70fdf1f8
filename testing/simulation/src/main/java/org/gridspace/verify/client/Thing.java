package org.gridspace.verify.client;

import net.jini.core.entry.Entry;

/** The entry that clients write and look for. */
public final class Thing implements Entry {
    private static final long serialVersionUID = 1L;

    /** By which it is looked for. */
    public Integer key;

    /** No two have the same. */
    public Long id;

    /** For the space. */
    @SuppressWarnings("NullAway.Init") // a template's fields are null
    public Thing() {}

    static Thing of(int key, long id) {
        var thing = new Thing();
        thing.key = key;
        thing.id = id;
        return thing;
    }

    static Thing template(int key) {
        var thing = new Thing();
        thing.key = key;
        return thing;
    }
}
