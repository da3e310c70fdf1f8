package org.gridspace.viewer.sight;

import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.gridspace.keys.Member;
import org.gridspace.server.access.AccessRules;
import org.jspecify.annotations.Nullable;

/** Who may do what in a space that is looked at, asked anew each time. Thread-safe; blocks. */
public final class SpaceRights {
    private final SpaceSight sight;
    private volatile @Nullable AccessRules known;

    /** Those of that space. */
    public SpaceRights(SpaceSight sight) {
        this.sight = sight;
    }

    /**
     * A member's. While the space is away they stay as they were, as does all that there is to see of it.
     *
     * @param isOwn whether it's the console's own: until the space has a text, that may have more than the usual rights
     * @throws IOException if the space doesn't say
     */
    public Permission of(Member member, boolean isOwn) throws IOException {
        Overview last = sight.overview();
        AccessRules rules = known;
        if (rules == null || last == null || last.awayMillis() == 0) {
            rules = asked(rules);
            known = rules;
        }
        return isOwn && rules.equals(AccessRules.USUAL)
                ? Permission.AS_THIS_PROCESS
                : new Permission(member, rules.of(member, sight.name()), sight.name());
    }

    private AccessRules asked(@Nullable AccessRules before) throws IOException {
        try {
            String text = SpaceSight.get(sight.space().onlooker().access(""));
            return before != null && before.text().equals(text) ? before : AccessRules.parse(text);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the space doesn't say who may do what", e);
        }
    }
}
