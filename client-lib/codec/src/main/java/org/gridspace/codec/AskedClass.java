package org.gridspace.codec;

import java.io.ObjectInputFilter;

/**
 * What a filter is asked about a class outside of a stream.
 *
 * @param serialClass which
 */
public record AskedClass(Class<?> serialClass) implements ObjectInputFilter.FilterInfo {
    @Override
    public long arrayLength() {
        return -1;
    }

    @Override
    public long depth() {
        return 1;
    }

    @Override
    public long references() {
        return 1;
    }

    @Override
    public long streamBytes() {
        return 0;
    }
}
