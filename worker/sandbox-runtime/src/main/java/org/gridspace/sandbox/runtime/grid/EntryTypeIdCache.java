package org.gridspace.sandbox.runtime.grid;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.entry.EntryType;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/** Caches the IDs that the space has assigned to the entry types that a task uses. Thread-safe. */
final class EntryTypeIdCache {
    private final SpaceRequester requester;
    private final Map<EntryType, Integer> numbers = new ConcurrentHashMap<>();
    private final Map<Integer, EntryType> types = new ConcurrentHashMap<>();

    EntryTypeIdCache(SpaceRequester requester) {
        this.requester = requester;
    }

    /** Returns the ID of a type, and defines the type in the space if necessary. */
    int idOf(EntryType type) {
        Integer known = numbers.get(type);
        if (known != null) {
            return known;
        }
        Reply reply = requester.call(n -> new Request.DefineType(n, type));
        if (!(reply instanceof Reply.TypeDefined defined)) {
            throw SpaceRequester.unexpected(reply);
        }
        cache(type, defined.typeId());
        return defined.typeId();
    }

    /** Returns the type with the given ID. */
    EntryType typeOf(int number) {
        EntryType known = types.get(number);
        if (known != null) {
            return known;
        }
        Reply reply = requester.call(n -> new Request.DescribeType(n, number));
        if (!(reply instanceof Reply.TypeIs described)) {
            throw SpaceRequester.unexpected(reply);
        }
        cache(described.type(), number);
        return described.type();
    }

    private void cache(EntryType type, int number) {
        numbers.put(type, number);
        types.put(number, type);
    }
}
