package org.gridspace.child.grid;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.entry.EntryType;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/** The space's numbers for the types that a task has met. Thread-safe. */
final class Types {
    private final Asker asker;
    private final Map<EntryType, Integer> numbers = new ConcurrentHashMap<>();
    private final Map<Integer, EntryType> types = new ConcurrentHashMap<>();

    Types(Asker asker) {
        this.asker = asker;
    }

    /** The number of a type, which the space gets to know if it has to. */
    int numberOf(EntryType type) {
        Integer known = numbers.get(type);
        if (known != null) {
            return known;
        }
        Reply reply = asker.ask(n -> new Request.DefineType(n, type));
        if (!(reply instanceof Reply.TypeDefined defined)) {
            throw Asker.unexpected(reply);
        }
        keep(type, defined.typeId());
        return defined.typeId();
    }

    /** The type that has a number. */
    EntryType numbered(int number) {
        EntryType known = types.get(number);
        if (known != null) {
            return known;
        }
        Reply reply = asker.ask(n -> new Request.DescribeType(n, number));
        if (!(reply instanceof Reply.TypeIs described)) {
            throw Asker.unexpected(reply);
        }
        keep(described.type(), number);
        return described.type();
    }

    private void keep(EntryType type, int number) {
        numbers.put(type, number);
        types.put(number, type);
    }
}
