package org.gridspace.client;

import org.gridspace.annotation.Internal;
import org.gridspace.entry.EntryType;

/**
 * The number of entries of one type, as reported by {@link SpaceClient#census}.
 *
 * @param type an entry type that the space knows
 * @param entries the number of visible entries of that type
 */
@Internal
public record TypeCount(EntryType type, long entries) {}
