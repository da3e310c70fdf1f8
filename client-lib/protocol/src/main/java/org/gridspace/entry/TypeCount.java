package org.gridspace.entry;

import org.gridspace.annotation.Internal;

/**
 * The number of entries of one type, as reported by a census of a space.
 *
 * @param type an entry type that the space knows
 * @param entries the number of visible entries of that type
 */
@Internal
public record TypeCount(EntryType type, long entries) {}
