package org.gridspace.codec;

/** What is done with an object while the value that it's a part of is read. In the order of how much of its code runs. */
enum Use {
    /** It is put into its place. */
    HELD,
    /** It is hashed and compared, as an element of a set or a key. */
    HASHED,
    /** Any of its methods may be called, as those of a comparator. */
    CALLED;

    /** What is done with the parts of an object of which this is done, if it does that with them. */
    Use with(Use parts) {
        return compareTo(parts) < 0 ? parts : this;
    }
}
