package org.gridspace.server.engine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.ReferenceParts.Item;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.wire.ClaimRequest;

/** Implements the turns of groups for {@link ReferenceSpace}. It keeps those of empty groups, which must have no effect. */
final class ReferenceTurns {
    private final ReferenceSpace space;
    private final Map<Group, Long> turns = new HashMap<>();

    private record Group(List<String> classNames, String field, String key) {}

    ReferenceTurns(ReferenceSpace space) {
        this.space = space;
    }

    long turnOf(ClaimRequest.Claim claim, Item item) {
        return turns.getOrDefault(groupOf(claim, item), 0L);
    }

    void take(ClaimRequest.Claim claim, Item item) {
        if (claim.groupField() >= 0
                && space.takes.level() >= 8
                && groupOf(claim, item).key() != null) {
            turns.put(groupOf(claim, item), ++space.lastItem);
        }
    }

    /** Ends the turns of all groups that an entry belongs to. */
    void giveBack(Item item) {
        List<EntryType.Level> levels = space.types.get(item.type).levels();
        var own = new EncodedTemplate(item.type, new byte[0]);
        for (int depth = 1; depth <= levels.size(); depth++) {
            var type = new EntryType(levels.subList(0, depth));
            for (int field = 0; field < type.fieldCount(); field++) {
                turns.remove(group(type, field, space.templates.groupOf(own, field, item)));
            }
        }
    }

    private Group groupOf(ClaimRequest.Claim claim, Item item) {
        return group(
                space.templates.typeOf(claim.template()),
                claim.groupField(),
                space.templates.groupOf(claim.template(), claim.groupField(), item));
    }

    private static Group group(EntryType type, int field, String key) {
        return new Group(
                type.levels().stream().map(EntryType.Level::className).toList(),
                type.fields().get(field).name(),
                key);
    }
}
