package org.gridspace.server.chunk;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.gridspace.client.session.Endpoint;
import org.gridspace.keys.Member;
import org.gridspace.keys.ServiceIds;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.wire.UploadClaim;

/**
 * Records which of a store's references lenders have added, until a master claims them or their jobs end. One lender may
 * use a quarter of the store, and all lenders together half of it. Thread-safe.
 */
public final class LenderUploads {
    /** The least that a chunk counts, which limits the number of files. */
    static final int MIN_CHARGE_BYTES = 64 << 10;

    /** Limits the work of dropping one chunk. Results that are unread at the same time rarely share that many. */
    private static final int MAX_REFERENCES = 4_096;

    private static final int SHARES_OF_ONE = 4;
    private static final int SHARES_OF_ALL = 2;

    private final Map<Uploader, Map<ChunkHash, Charge>> charges = new HashMap<>();
    private final Map<String, Long> bytesByMember = new HashMap<>();
    private long bytes;

    /** A lender together with the jobs of which it held tasks when it uploaded. Instances are compared by value. */
    public interface Uploader {
        /** Returns the lender. */
        Member member();

        /** Finds out whether all of the jobs have ended. */
        CompletableFuture<Boolean> areJobsOver();

        /** Returns the other hosts of the jobs' space, which have copies of the chunks. */
        List<Endpoint> otherHosts();
    }

    private record Charge(long bytes, int references) {}

    LenderUploads() {}

    /** Records one more reference to a chunk, or returns false if that would exceed a share of the store's capacity. */
    synchronized boolean tryAdd(Uploader by, ChunkHash name, int length, long capacity) {
        Charge known = charges.getOrDefault(by, Map.of()).get(name);
        long before = known == null ? 0 : known.bytes; // a lookup may have been charged before the size was known
        long more = Math.max(0, Math.max(MIN_CHARGE_BYTES, length) - before);
        long own = bytesByMember.getOrDefault(by.member().name(), 0L);
        if (own + more > capacity / SHARES_OF_ONE
                || bytes + more > capacity / SHARES_OF_ALL
                || known != null && known.references >= MAX_REFERENCES) {
            return false;
        }
        charges.computeIfAbsent(by, first -> new HashMap<>())
                .put(name, new Charge(before + more, known == null ? 1 : known.references + 1));
        count(by, more);
        return true;
    }

    private void count(Uploader of, long more) {
        bytes += more;
        bytesByMember.merge(of.member().name(), more, (one, other) -> one + other == 0 ? null : one + other);
    }

    /** Forgets one reference to a chunk, and returns whether there was one. */
    synchronized boolean remove(Uploader of, ChunkHash name) {
        Map<ChunkHash, Charge> its = charges.get(of);
        Charge charge = its == null ? null : its.remove(name);
        if (its == null || charge == null) {
            return false;
        } else if (charge.references > 1) {
            its.put(name, new Charge(charge.bytes, charge.references - 1));
        } else {
            count(of, -charge.bytes);
        }
        if (its.isEmpty()) {
            charges.remove(of);
        }
        return true;
    }

    /** Forgets the references that a master takes over, and returns their names. */
    List<ChunkHash> claim(UploadClaim claim) {
        return release(member -> ServiceIds.belongsTo(member, claim.worker()), claim.names());
    }

    /** Forgets one reference to each chunk that has one of the given lender, and returns the names of these chunks. */
    synchronized List<ChunkHash> release(Predicate<Member> lender, List<ChunkHash> names) {
        List<Uploader> its =
                uploaders().stream().filter(each -> lender.test(each.member())).toList();
        return names.stream()
                .filter(name -> its.stream().anyMatch(each -> remove(each, name)))
                .toList();
    }

    synchronized Set<Uploader> uploaders() {
        return Set.copyOf(charges.keySet());
    }

    /** Forgets all references of an uploader, and returns each name as often as it has to be dropped. */
    synchronized List<ChunkHash> removeAll(Uploader of) {
        List<ChunkHash> names = new ArrayList<>();
        charges.getOrDefault(of, Map.of()).forEach((name, charge) -> {
            names.addAll(Collections.nCopies(charge.references, name));
            count(of, -charge.bytes);
        });
        charges.remove(of);
        return names;
    }

    /** Forgets a chunk that the store has deleted, for example because it has expired. */
    synchronized void forget(ChunkHash name) {
        for (Uploader each : uploaders()) {
            while (remove(each, name)) {
                continue; // it may have several references
            }
        }
    }
}
