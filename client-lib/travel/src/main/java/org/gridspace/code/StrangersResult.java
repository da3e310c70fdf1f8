package org.gridspace.code;

import java.io.InvalidObjectException;
import org.gridspace.codec.HashingCost;
import org.gridspace.graph.Arrival;
import org.gridspace.graph.ObjectGraph;

/** Lets in what a stranger's worker may answer, or put into a shared object: plain data, and objects of the program. For one of these. */
public final class StrangersResult implements Arrival {
    private final ResultFilter filter;
    private final HashingCost cost;

    /**
     * For a result.
     *
     * @param filter knows the program
     * @param length how many bytes it has
     */
    public StrangersResult(ResultFilter filter, int length) {
        this.filter = filter;
        this.cost = new HashingCost(length);
    }

    @Override
    public boolean isTrusted() {
        return false;
    }

    @Override
    public boolean allows(Class<?> type, int length) {
        return filter.allows(type, length) || ObjectGraph.standsForValue(type);
    }

    @Override
    public void goOn() throws InvalidObjectException {
        if (filter.isTooLong()) {
            throw new InvalidObjectException("it takes too long");
        }
    }

    @Override
    public Object resolve(Object read) throws InvalidObjectException {
        goOn();
        cost.add(read);
        return read;
    }
}
