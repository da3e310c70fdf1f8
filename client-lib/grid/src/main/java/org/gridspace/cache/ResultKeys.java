package org.gridspace.cache;

import java.util.List;
import org.gridspace.code.digest.Digest;

/**
 * The keys under which one result is stored. Treated as immutable.
 *
 * @param sequence orders the results of one run that have equal keys: first by submission, then by {@code index}
 * @param index the position of the first element in its source
 * @param count the number of elements in the result
 * @param chain the digest of all these elements if they can be reused only together, or else {@link Digest#NONE}
 * @param keys one for each element, unless there is a chain. {@link Digest#NONE} marks an element that has failed
 */
public record ResultKeys(long sequence, long index, int count, Digest chain, List<Digest> keys) {}
