package org.gridspace.server.chunk;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.gridspace.client.session.Endpoint;
import org.gridspace.job.JobIds;
import org.gridspace.keys.Member;
import org.gridspace.keys.ServiceIds;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.wire.UploadClaim;

/**
 * Records which member has added each of a store's references. A member may release only its own references, so it
 * cannot delete a chunk that another member has stored too. A reference without a record, such as one that was added
 * through another host or before a restart, stays until its chunk expires. Thread-safe.
 */
public final class MemberUploads {
    /** The least that a chunk counts, which limits the number of files. */
    static final int MIN_CHARGE_BYTES = 64 << 10;

    /** Limits the work of dropping a lender's chunk. Results that are unread at the same time rarely share that many. */
    private static final int MAX_REFERENCES = 4_096;

    private final Map<Uploader, Map<ChunkHash, Charge>> charges = new HashMap<>();
    private final Map<String, Long> bytesByMember = new HashMap<>();
    private final Map<Share, Long> bytesByShare = new EnumMap<>(Share.class);

    /** The part of the store's capacity that a kind of member may use. */
    public enum Share {
        /** The share of a member that may only run jobs. Its uploads end with their jobs. */
        LENDER(25, 50),
        /** The share of a member that may write, but not submit jobs. Lenders count toward the total too. */
        WORKER(50, 75),
        /** The share of a member that may submit jobs, which has no limit. */
        PROGRAM(100, 100);

        private final int percentOfOne;
        private final int percentOfAll;

        Share(int percentOfOne, int percentOfAll) {
            this.percentOfOne = percentOfOne;
            this.percentOfAll = percentOfAll;
        }

        String refusal(Member member, long capacity) {
            return member + " has no room for more results that have not been read. It may use " + percentOfOne
                    + "% of the host's " + (capacity >> 20) + " MiB for large values, and " + percentOfAll
                    + "% together with others. Return less, or free some disk space on the host";
        }
    }

    /** A member together with the jobs for which it uploads. Instances are compared by value. */
    public interface Uploader {
        /** Returns the member. */
        Member member();

        /** Returns the member's limit. */
        Share share();

        /** Returns the jobs for which the member uploads results, if they are known. */
        Set<UUID> jobs();

        /** Finds out whether all of the jobs have ended. */
        CompletableFuture<Boolean> areJobsOver();

        /** Returns the other hosts of the jobs' space, which have copies of the chunks. */
        List<Endpoint> otherHosts();
    }

    private record Charge(long bytes, int references) {}

    MemberUploads() {}

    /** Returns whether an uploader stays within its share of the store if it adds references to the given chunks. */
    synchronized boolean hasRoom(Uploader by, List<ChunkHash> names, ToIntFunction<ChunkHash> length, long capacity) {
        long more = 0;
        for (ChunkHash name : names) {
            Charge known = charges.getOrDefault(by, Map.of()).get(name);
            if (known == null) {
                more += Math.max(MIN_CHARGE_BYTES, length.applyAsInt(name));
            } else if (by.share() == Share.LENDER && known.references >= MAX_REFERENCES) {
                return false;
            }
        }
        double percent = capacity / 100.0;
        long ofLenders = bytesByShare.getOrDefault(Share.LENDER, 0L) + more;
        return bytesByMember.getOrDefault(by.member().name(), 0L) + more <= percent * by.share().percentOfOne
                && (by.share() != Share.LENDER || ofLenders <= percent * Share.LENDER.percentOfAll)
                && ofLenders + bytesByShare.getOrDefault(Share.WORKER, 0L) <= percent * Share.WORKER.percentOfAll;
    }

    /** Records a reference that the store already counts. An earlier record could release another member's reference. */
    synchronized void add(Uploader by, ChunkHash name, int length) {
        Map<ChunkHash, Charge> byChunk = charges.computeIfAbsent(by, first -> new HashMap<>());
        Charge charge = byChunk.merge(
                name,
                new Charge(Math.max(MIN_CHARGE_BYTES, length), 1),
                (known, one) -> new Charge(known.bytes, known.references + 1));
        count(by, charge.references == 1 ? charge.bytes : 0);
    }

    private void count(Uploader of, long more) {
        bytesByShare.merge(of.share(), more, Long::sum);
        bytesByMember.merge(of.member().name(), more, (one, other) -> one + other == 0 ? null : one + other);
    }

    /** Forgets one reference to a chunk, and returns whether there was one. */
    private boolean remove(Uploader of, ChunkHash name) {
        Map<ChunkHash, Charge> byChunk = charges.get(of);
        Charge charge = byChunk == null ? null : byChunk.remove(name);
        if (byChunk == null || charge == null) {
            return false;
        } else if (charge.references > 1) {
            byChunk.put(name, new Charge(charge.bytes, charge.references - 1));
        } else {
            count(of, -charge.bytes);
        }
        if (byChunk.isEmpty()) {
            charges.remove(of);
        }
        return true;
    }

    /**
     * Hands a worker's references over to a master, and returns their names. The master must belong to the owner of
     * the worker, or to the owner of all jobs for which the worker has uploaded.
     */
    synchronized List<ChunkHash> claim(Uploader master, UploadClaim claim, ToIntFunction<ChunkHash> length) {
        String owner = master.member().owner();
        List<ChunkHash> names = release(
                each -> ServiceIds.belongsTo(each.member(), claim.worker()) && worksFor(each, owner), claim.names());
        names.forEach(name -> add(master, name, length.applyAsInt(name)));
        return names;
    }

    private static boolean worksFor(Uploader worker, String owner) {
        return worker.member().owner().equals(owner)
                || !worker.jobs().isEmpty() && worker.jobs().stream().allMatch(job -> JobIds.belongsTo(job, owner));
    }

    /** Forgets one reference of the given uploaders to each chunk, and returns the names of the chunks that had one. */
    synchronized List<ChunkHash> release(Predicate<Uploader> uploaders, List<ChunkHash> names) {
        List<Uploader> selected = charges.keySet().stream().filter(uploaders).toList();
        return names.stream()
                .filter(name -> selected.stream().anyMatch(each -> remove(each, name)))
                .toList();
    }

    synchronized List<Uploader> lenders() {
        return charges.keySet().stream()
                .filter(each -> each.share() == Share.LENDER)
                .toList();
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
        for (Uploader each : List.copyOf(charges.keySet())) {
            while (remove(each, name)) {
                continue; // it may have several references
            }
        }
    }
}
