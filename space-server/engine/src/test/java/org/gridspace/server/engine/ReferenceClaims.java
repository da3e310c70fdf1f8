package org.gridspace.server.engine;

import static org.gridspace.server.engine.ReferenceSpace.kept;
import static org.gridspace.server.engine.ReferenceSpace.refused;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.insight.Story;
import org.gridspace.server.engine.ReferenceParts.Client;
import org.gridspace.server.engine.ReferenceParts.Deal;
import org.gridspace.server.engine.ReferenceParts.Item;
import org.gridspace.server.engine.ReferenceParts.Waiting;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.ClaimRequest.Release.Kind;
import org.jspecify.annotations.Nullable;

/** Implements the claims, delayed entries and dead entries of {@link ReferenceSpace}. */
final class ReferenceClaims {
    static final long DEAD = Long.MAX_VALUE;

    /** The delayed and the dead entries, which are not among the items of the space. */
    final TreeMap<Long, Item> absent = new TreeMap<>();

    final ReferenceTurns turns;

    private final ReferenceSpace space;

    private final ReferenceThrottles throttles;

    ReferenceClaims(ReferenceSpace space) {
        this.throttles = new ReferenceThrottles(space);
        this.turns = new ReferenceTurns(space);
        this.space = space;
    }

    CommandOutcome perform(ClaimRequest request, Client client) {
        if (request instanceof ClaimRequest.Claim claim) {
            return claim(claim, client);
        } else if (request instanceof ClaimRequest.Release release) {
            return release(release, client);
        } else if (request instanceof ClaimRequest.WriteAfter write) {
            return writeAfter(write, client);
        } else if (request instanceof ClaimRequest.Replace replace) {
            return replace(replace, client);
        } else if (request instanceof ClaimRequest.Throttle throttle) {
            return throttles.perform(throttle, client);
        } else if (request instanceof ClaimRequest.EndDelay end) {
            return endDelay(end, client);
        } else if (request.since() == ClaimRequest.CONDITIONS_SINCE) {
            return new ReferenceConditions(space).perform(request, client);
        }
        return request instanceof ClaimRequest.ListDead list
                ? listDead(list)
                : revive((ClaimRequest.Revive) request, client);
    }

    private CommandOutcome claim(ClaimRequest.Claim claim, Client client) {
        CommandOutcome refusal = space.templates.refusalOf(List.of(claim.template()));
        RetryPolicy retry = claim.retry();
        if (refusal != null) {
            return refusal;
        } else if (retry.attempts() == 0
                || retry.firstDelayMillis() > retry.longestDelayMillis()
                || claim.groupField() >= 0 && !space.templates.canGroupBy(claim.template(), claim.groupField())
                || claim.groupLimit() != 1 && (claim.groupLimit() < 1 || space.takes.level() < 8)
                || claim.count() == 0 && (claim.ahead() == 0 || claim.timeoutMillis() > 0)) {
            return refused(Refusal.BAD_REQUEST);
        } else if (space.deals.size() >= space.limits.transactions()) {
            return refused(Refusal.LIMIT);
        }
        var wait = new Waiting(claim, client);
        CommandOutcome outcome = claimNow(wait, claim);
        if (outcome != null) {
            return outcome;
        }
        return claim.timeoutMillis() == 0
                ? new CommandOutcome.NothingFound()
                : space.block(wait, claim.timeoutMillis());
    }

    /** Claims what is available now. Returns null if that is nothing. */
    @Nullable
    CommandOutcome claimNow(Waiting wait, ClaimRequest.Claim claim) {
        var items = new ArrayList<Item>();
        var claimed = new ArrayList<AttemptedEntry>();
        Item next;
        while ((next = claim.groupField() < 0 ? firstOpen(claim) : firstOffered(claim)) != null
                && space.templates.hasRoom(items, wait.most, next)
                && (items.isEmpty() || space.deals.size() + space.deciding < space.limits.transactions())
                && (items.size() < claim.count() || mayClaimAhead(items, next))) {
            throttles.spend(next);
            Deal deal = space.newDeal(wait.client, Long.MAX_VALUE);
            deal.claimed = next.id;
            deal.isAhead = items.size() >= claim.count() && space.takes.level() >= 7;
            deal.retry = claim.retry();
            space.take(next, deal, wait.client);
            turns.take(claim, next);
            items.add(next);
            String reason = space.takes.level() < 7 || next.failures == 0 ? "" : AttemptedEntry.startOf(next.reason);
            claimed.add(new AttemptedEntry(ReferenceTemplates.found(next), deal.id, next.failures, reason));
        }
        return claimed.isEmpty() ? null : kept(wait.client, claim, new CommandOutcome.Attempted(claimed));
    }

    private boolean mayClaimAhead(List<Item> before, Item item) {
        long bytes = Stream.concat(before.stream(), Stream.of(item))
                .mapToLong(each -> ReferenceTemplates.found(each).bytes())
                .sum();
        boolean hasRoom =
                space.deals.size() + space.deciding < space.limits.transactions() / 2.0 && bytes <= 4 * 1024 * 1024;
        return item.failures == 0
                && !item.isBarred
                && !throttles.isLimited(item)
                && (hasRoom || space.takes.level() < 7);
    }

    /** Adds a claim that was made ahead to the history. */
    void countAsStarted(Deal deal) {
        Item item = space.items.get(deal.claimed);
        if (deal.isAhead && item != null) {
            deal.isAhead = false;
            space.history.taken(item, deal, deal.client);
        }
    }

    private @Nullable Item firstOpen(ClaimRequest.Claim claim) {
        return space.items.values().stream()
                .filter(item ->
                        ReferenceSpace.isFree(item, true, null) && space.templates.matches(claim.template(), item))
                .filter(throttles::isOpen)
                .min(space.templates.order(claim.template()))
                .orElse(null);
    }

    /** Returns whether a blocked request is given an entry when that becomes free. */
    boolean isOffered(Item item, Waiting wait) {
        return wait.claim == null || wait.claim.groupField() < 0 && throttles.isOpen(item);
    }

    private @Nullable Item firstOffered(ClaimRequest.Claim claim) {
        Predicate<Item> matches = item -> item.writer == null && space.templates.matches(claim.template(), item);
        Function<Item, String> group = item -> space.templates.groupOf(claim.template(), claim.groupField(), item);
        List<String> busy = Stream.concat(
                        space.items.values().stream().filter(item -> item.taker != null),
                        absent.values().stream().filter(item -> claim.groupLimit() == 1 && !item.reason.isEmpty()))
                .filter(matches)
                .map(group)
                .toList();
        Set<String> seen = new HashSet<>();
        List<Item> ready = space.items.values().stream()
                .filter(matches.and(item -> item.taker == null))
                .sorted(Comparator.comparingLong(ReferenceClaims::placeOf))
                .toList();
        Item first = null;
        long firstRank = Long.MAX_VALUE;
        for (int i = 0; i < ready.size() && placeOf(ready.get(i)) < firstRank; i++) {
            Item item = ready.get(i);
            String key = group.apply(item);
            boolean isOffered = key == null || seen.add(key) && Collections.frequency(busy, key) < claim.groupLimit();
            if (isOffered && throttles.isOpen(item) && ReferenceSpace.isFree(item, true, null)) {
                long rank = Math.max(placeOf(item), turns.turnOf(claim, item));
                first = rank < firstRank ? item : first;
                firstRank = Math.min(rank, firstRank);
            }
        }
        return first;
    }

    private static long placeOf(Item item) {
        return item.place == 0 ? item.id : item.place;
    }

    /** Serves the claims that a group, a limit or a pause has held back, from what the other requests have left. */
    void serveClaims() {
        throttles.reopen();
        for (Waiting wait : List.copyOf(space.waiting)) {
            if (wait.claim != null && wait.isWanted()) {
                space.retry(wait);
            }
        }
    }

    private CommandOutcome release(ClaimRequest.Release release, Client client) {
        Deal deal = space.deal(client, release.transaction());
        if (deal == null || deal.claimed == 0) {
            return refused(Refusal.UNKNOWN_TRANSACTION);
        } else if (release.reason().isEmpty()) {
            return refused(Refusal.BAD_REQUEST);
        }
        decide(deal, release.kind(), release.delayMillis(), release.reason());
        space.transactions.undo(deal);
        return kept(client, release, new CommandOutcome.Done());
    }

    /** Aborts a transaction of a session on behalf of an administrator. */
    CommandOutcome cutShort(long transaction) {
        Deal deal = space.deals.get(transaction);
        if (deal == null) {
            return refused(Refusal.BAD_REQUEST);
        }
        fail(deal, "an administrator has aborted its claim");
        space.transactions.undo(deal);
        return new CommandOutcome.Done();
    }

    void failAll(Client client) {
        for (long id : of(client.number)) {
            Deal deal = space.deals.get(id);
            if (deal.isAhead && space.items.containsKey(deal.claimed)) {
                space.items.get(deal.claimed).isBarred = true;
                countAsStarted(deal);
            } else {
                fail(deal, "the program that had claimed it has crashed, hung or lost its connection");
            }
        }
    }

    void fail(Deal deal, String cause) {
        Item item = space.items.get(deal.claimed);
        String reason = cause;
        if (item != null && item.failures > 0) {
            reason = item.failure.startsWith(cause) ? item.failure : cause + "; before that: " + item.failure;
        }
        decide(deal, Kind.FAILED, 0, reason.length() > 1024 ? reason.substring(0, 1024) : reason);
    }

    private void decide(Deal deal, Kind kind, long delay, String reason) {
        Item item = space.items.get(deal.claimed);
        if (item == null) {
            return;
        }
        countAsStarted(deal);
        deal.isReleased = true;
        item.failure = kind == Kind.POSTPONED ? item.failure : reason;
        boolean keepsFailure = kind == Kind.POSTPONED && item.failures > 0;
        item.reason = keepsFailure ? item.failure + "; then postponed: " + reason : reason;
        item.failures += kind == Kind.POSTPONED ? 0 : 1;
        boolean dies = kind == Kind.REJECTED || kind != Kind.POSTPONED && item.failures >= deal.retry.attempts();
        long due = dies ? DEAD : space.later(kind == Kind.FAILED ? backoff(deal.retry, item) : delay);
        space.history.note(item, Story.Kind.valueOf(kind.name().replace("_WITH_DELAY", "")), reason);
        if (dies) {
            space.history.note(item, Story.Kind.DEAD);
        }
        if (due > space.now()) {
            setAside(item, due);
            item.isRetrying = !dies && kind != Kind.POSTPONED && space.takes.level() >= 7;
        }
    }

    /** Follows the formula in the description of the storage format. */
    private static long backoff(RetryPolicy retry, Item item) {
        BigInteger base = BigInteger.valueOf(retry.firstDelayMillis()).shiftLeft(item.failures - 1);
        BigInteger jitter = BigInteger.valueOf(item.id)
                .multiply(new BigInteger("9e3779b97f4a7c15", 16))
                .mod(BigInteger.ONE.shiftLeft(64))
                .shiftRight(1)
                .mod(base.shiftRight(3).add(BigInteger.ONE));
        return base.add(jitter)
                .min(BigInteger.valueOf(retry.longestDelayMillis()))
                .longValueExact();
    }

    void endRetryDelays(String className) {
        absent.values().stream()
                .filter(item ->
                        item.isRetrying && space.templates.classNamesOf(item).contains(className))
                .forEach(item -> item.due = space.now());
    }

    private CommandOutcome endDelay(ClaimRequest.EndDelay end, Client client) {
        CommandOutcome refusal = space.templates.refusalOf(List.of(end.template()));
        if (refusal != null) {
            return refusal;
        }
        boolean givesUp = end.kind() == ClaimRequest.EndDelay.Kind.GIVE_UP;
        List<Item> chosen = absent.tailMap(end.afterEntryId(), false).values().stream()
                .filter(item -> item.id <= end.lastEntryId() && item.due != DEAD)
                .filter(item -> space.templates.matches(end.template(), item))
                .filter(item -> item.isRetrying || end.kind() != ClaimRequest.EndDelay.Kind.RETRY)
                .filter(item -> !givesUp || !item.reason.isEmpty())
                .limit(RequestLimits.CLAIMED_ENTRIES)
                .toList();
        for (Item item : chosen) {
            item.due = givesUp ? DEAD : space.now();
            if (givesUp) {
                item.isRetrying = false;
                space.history.note(item, Story.Kind.DEAD);
            }
        }
        releaseDue();
        return kept(
                client,
                end,
                new CommandOutcome.Committed(
                        chosen.stream().mapToLong(item -> item.id).toArray()));
    }

    void setAside(Item item, long due) {
        item.taker = null;
        item.due = due;
        absent.put(item.id, space.items.remove(item.id));
    }

    private CommandOutcome writeAfter(ClaimRequest.WriteAfter write, Client client) {
        CommandOutcome refusal = space.templates.refusalOfAll(List.of(write.entry()));
        if (refusal != null) {
            return refusal;
        }
        Item item;
        if (write.delayMillis() == 0) {
            item = space.write(List.of(write.entry()), null).get(0);
        } else {
            item = space.add(write.entry());
            space.history.note(item, Story.Kind.WRITTEN, client.number);
            item.end = Math.min(item.end, Long.MAX_VALUE - write.delayMillis()) + write.delayMillis();
            setAside(item, space.later(write.delayMillis()));
        }
        return kept(client, write, new CommandOutcome.Written(item.id, item.end));
    }

    private CommandOutcome replace(ClaimRequest.Replace replace, Client client) {
        Item old = absent.getOrDefault(replace.entryId(), space.items.get(replace.entryId()));
        if (old == null || !absent.containsKey(old.id) && !ReferenceSpace.isFree(old, true, null)) {
            return kept(client, replace, new CommandOutcome.Committed(new long[0]));
        }
        long lease = old.end == Long.MAX_VALUE ? old.end : old.end - space.now();
        var entry = new NewEntry(old.type, replace.fields(), lease);
        CommandOutcome refusal = space.templates.refusalOfAll(List.of(entry));
        if (refusal != null) {
            return refusal;
        }
        boolean isDelayed = absent.remove(old.id) != null && old.due != DEAD;
        Deal deal = space.newDeal(client, Long.MAX_VALUE);
        space.items.put(old.id, old);
        old.taker = deal;
        boolean keepsPlace = space.takes.level() >= 7;
        Supplier<Item> edited = () -> {
            Item item = space.add(entry);
            item.place = keepsPlace ? placeOf(old) : 0;
            turns.giveBack(item);
            return item;
        };
        long[] ids =
                space.transactions.makeSo(deal, () -> isDelayed ? new long[0] : new long[] {edited.get().id}, () -> {});
        if (isDelayed) {
            Item item = edited.get();
            item.reason = keepsPlace ? old.reason : "";
            item.isRetrying = old.isRetrying;
            space.history.addToCommit(old, item, space);
            setAside(item, old.due);
            ids = new long[] {item.id};
        }
        return kept(client, replace, new CommandOutcome.Committed(ids));
    }

    private CommandOutcome listDead(ClaimRequest.ListDead list) {
        CommandOutcome refusal = space.templates.refusalOf(List.of(list.template()));
        if (refusal != null) {
            return refusal;
        }
        var page = new ArrayList<Item>();
        dead(list.template(), list.afterEntryId())
                .takeWhile(item -> space.templates.hasRoom(page, RequestLimits.DEAD_ENTRIES, item))
                .forEach(page::add);
        return new CommandOutcome.Attempted(page.stream()
                .map(item -> new AttemptedEntry(ReferenceTemplates.found(item), 0, item.failures, item.reason))
                .toList());
    }

    private CommandOutcome revive(ClaimRequest.Revive revive, Client client) {
        CommandOutcome refusal = space.templates.refusalOf(List.of(revive.template()));
        if (refusal != null) {
            return refusal;
        }
        List<Item> chosen = dead(revive.template(), revive.afterEntryId())
                .filter(item -> item.id <= revive.lastEntryId())
                .limit(RequestLimits.CLAIMED_ENTRIES)
                .toList();
        Story.Kind change = revive.removes() ? Story.Kind.REMOVED : Story.Kind.REVIVED;
        chosen.forEach(item -> space.history.note(item, change, client.number));
        if (revive.removes()) {
            chosen.forEach(item -> absent.remove(item.id));
        } else {
            chosen.forEach(item -> item.failures = 0);
            bringBack(chosen::contains, false);
            space.offerWhatIsFree();
        }
        long[] ids = chosen.stream().mapToLong(item -> item.id).toArray();
        return kept(client, revive, new CommandOutcome.Committed(ids));
    }

    private Stream<Item> dead(EncodedTemplate template, long after) {
        return absent.tailMap(after, false).values().stream()
                .filter(item -> item.due == DEAD && space.templates.matches(template, item));
    }

    /** Makes the entries that are due available together. Events for those that were claimed before come first. */
    void releaseDue() {
        bringBack(item -> item.due <= space.now() && !item.reason.isEmpty(), false);
        bringBack(item -> item.due <= space.now(), true);
        space.offerWhatIsFree();
    }

    private void bringBack(Predicate<Item> which, boolean asWritten) {
        Set<Long> ids =
                absent.values().stream().filter(which).map(item -> item.id).collect(Collectors.toSet());
        if (!ids.isEmpty()) {
            space.events.mark();
            ids.forEach(id -> space.items.put(id, absent.remove(id)));
            space.events.tell(asWritten ? ids : Set.of());
        }
    }

    long nextDeadlineMillis() {
        long next = throttles.nextDeadlineMillis();
        for (Item item : absent.values()) {
            next = Math.min(next, Math.min(item.due, item.end));
        }
        return next;
    }

    /** Returns the transactions of a session's claims. */
    List<Long> of(long session) {
        return space.deals.values().stream()
                .filter(deal -> deal.claimed != 0 && deal.client.number == session)
                .map(deal -> deal.id)
                .toList();
    }

    /** Returns claimed or dead entries as a batch of plain entries, and any other outcome unchanged. */
    static CommandOutcome withoutAttempts(CommandOutcome outcome) {
        return outcome instanceof CommandOutcome.Attempted attempted
                ? new CommandOutcome.FoundBatch(
                        attempted.entries().stream().map(AttemptedEntry::entry).toList())
                : outcome;
    }
}
