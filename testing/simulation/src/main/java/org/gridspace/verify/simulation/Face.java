package org.gridspace.verify.simulation;

import java.util.List;
import org.gridspace.verify.history.Action;
import org.gridspace.verify.history.Item;

/** One of the client library's faces, maybe under a transaction, as histories use it. Its exceptions are the library's. */
interface Face {
    /** Writes items of one lease, all or none. */
    void write(List<Item> items) throws Exception;

    /** The numbers of what was found; empty if nothing was in time. */
    List<Long> match(Action.Match match) throws Exception;

    /** Opens a match set. */
    Reading read(Action.Contents contents) throws Exception;

    /** A match set that is being read. */
    interface Reading {
        /** The number of the next item, 0 at the end. */
        long next() throws Exception;
    }

    /** Whether this is to be done with the calls for several entries. */
    static boolean isBatch(Action.Match match) {
        return match.most() > 1 || match.keys().size() > 1;
    }
}
