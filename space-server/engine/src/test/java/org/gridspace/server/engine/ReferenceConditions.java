package org.gridspace.server.engine;

import static org.gridspace.server.engine.ReferenceSpace.kept;
import static org.gridspace.server.engine.ReferenceSpace.refused;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.insight.Story;
import org.gridspace.server.engine.ReferenceParts.Client;
import org.gridspace.server.engine.ReferenceParts.Deal;
import org.gridspace.server.engine.ReferenceParts.Item;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EntryCounts;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.ClaimRequest;

/** Implements the conditional writes of {@link ReferenceSpace}, and removing and counting. */
record ReferenceConditions(ReferenceSpace space) {
    CommandOutcome perform(ClaimRequest request, Client client) {
        if (request instanceof ClaimRequest.WriteIf write) {
            return writeIf(write, client);
        }
        EncodedTemplate template = request instanceof ClaimRequest.Remove remove
                ? remove.template()
                : ((ClaimRequest.Count) request).template();
        CommandOutcome refusal = space.templates.refusalOf(List.of(template));
        if (refusal != null) {
            return refusal;
        }
        return request instanceof ClaimRequest.Remove remove
                ? remove(remove, client)
                : new CommandOutcome.Counted(count(template));
    }

    private EntryCounts count(EncodedTemplate template) {
        List<Item> present = matching(space.items, template)
                .filter(item -> item.writer == null)
                .toList();
        long held = present.stream().filter(item -> item.taker != null).count();
        List<Item> absent = matching(space.claims.absent, template).toList();
        long dead =
                absent.stream().filter(item -> item.due == ReferenceClaims.DEAD).count();
        return new EntryCounts(present.size() - held, held, absent.size() - dead, dead);
    }

    private Stream<Item> matching(Map<Long, Item> items, EncodedTemplate template) {
        return items.values().stream().filter(item -> space.templates.matches(template, item));
    }

    private CommandOutcome remove(ClaimRequest.Remove remove, Client client) {
        long[] ids = Stream.concat(
                        matching(space.items, remove.template())
                                .filter(item -> ReferenceSpace.isFree(item, true, null)),
                        matching(space.claims.absent, remove.template())
                                .filter(item -> item.due != ReferenceClaims.DEAD))
                .filter(item -> item.id > remove.afterEntryId())
                .mapToLong(item -> item.id)
                .sorted()
                .toArray();
        for (long id : ids) {
            Item item = space.items.containsKey(id) ? space.items.remove(id) : space.claims.absent.remove(id);
            space.history.note(item, Story.Kind.REMOVED, client.number);
        }
        return kept(client, remove, new CommandOutcome.Committed(ids));
    }

    private CommandOutcome writeIf(ClaimRequest.WriteIf write, Client client) {
        for (ConditionalEntry each : write.entries()) {
            CommandOutcome refusal = space.templates.refusalOfAll(List.of(each.entry()));
            for (ConditionalEntry.Unless unless : each.unless()) {
                refusal = refusal == null ? space.templates.refusalOf(List.of(unless.template())) : refusal;
            }
            if (refusal != null) {
                return refusal;
            }
        }
        Map<Item, Long> delays = new HashMap<>();
        Runnable delay = () -> delays.forEach((item, millis) -> space.claims.setAside(item, space.later(millis)));
        long[] ids;
        if (write.claim() == 0) {
            space.events.mark();
            ids = addAll(write.entries(), delays);
            Set<Long> written = Arrays.stream(ids).filter(id -> id != 0).boxed().collect(Collectors.toSet());
            written.forEach(id -> space.history.note(space.items.get(id), Story.Kind.WRITTEN, client.number));
            delay.run();
            space.events.tell(written);
            space.offerWhatIsFree();
        } else {
            Deal deal = space.deal(client, write.claim());
            if (deal == null || deal.claimed == 0) {
                return refused(Refusal.UNKNOWN_TRANSACTION);
            }
            ids = space.transactions.makeSo(deal, () -> addAll(write.entries(), delays), delay);
        }
        return kept(client, write, new CommandOutcome.Committed(ids));
    }

    /** Adds the entries as ready ones, which every condition treats like delayed ones. */
    private long[] addAll(List<ConditionalEntry> entries, Map<Item, Long> delays) {
        long[] ids = new long[entries.size()];
        for (int i = 0; i < ids.length; i++) {
            ConditionalEntry each = entries.get(i);
            if (each.unless().stream().noneMatch(this::hasMatch)) {
                Item item = space.add(each.entry());
                item.end = Math.min(item.end, Long.MAX_VALUE - each.delayMillis()) + each.delayMillis();
                if (each.delayMillis() > 0) {
                    delays.put(item, each.delayMillis());
                }
                ids[i] = item.id;
            }
        }
        return ids;
    }

    private boolean hasMatch(ConditionalEntry.Unless unless) {
        EntryCounts counts = count(unless.template());
        return counts.ready() + counts.delayed() + (unless.onlyWaiting() ? 0 : counts.held() + counts.dead()) > 0;
    }
}
