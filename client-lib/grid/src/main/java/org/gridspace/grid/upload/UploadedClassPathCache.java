package org.gridspace.grid.upload;

import java.io.IOException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.grid.upload.ClassPathHashCache.Fingerprint;
import org.gridspace.grid.upload.RetainedBlobs.Hosts;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which jars and folders of the program, and which of its system properties, the space's hosts already have. All
 * jobs of a grid share it, so a job does not repeat the checks that the previous job has just made. Thread-safe.
 */
public final class UploadedClassPathCache {
    /**
     * The time for which a confirmation stays valid. This is safe because the hosts keep data for an hour after each
     * request, and a job renews it every 15 minutes.
     */
    private static final long FRESH_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final int MAX_ENTRIES = 5_000;

    private final ClassPathHashCache hashCache;
    private final Map<Fingerprint, UploadedClassPathEntry> entries = new ConcurrentHashMap<>();
    private final Map<Map<String, String>, UploadedClassPathEntry.Encrypted> properties = new ConcurrentHashMap<>();
    private final Map<BlobInSpace, Long> confirmedNanos = new ConcurrentHashMap<>();

    private record BlobInSpace(BlobReference blob, UUID space) {}

    public UploadedClassPathCache() {
        this(ClassPathHashCache.ofUser());
    }

    public UploadedClassPathCache(ClassPathHashCache hashCache) {
        this.hashCache = hashCache;
    }

    /** Returns the stored copy of a class path entry, or null if none is known or the hosts no longer have it. */
    @Nullable
    UploadedClassPathEntry find(@Nullable Fingerprint place, Hosts hosts) {
        if (place == null) {
            return null;
        }
        UploadedClassPathEntry last = entries.get(place);
        UploadedClassPathEntry known = last == null ? hashCache.find(place) : last;
        if (known == null || !known.blobs().stream().allMatch(blob -> isStored(blob, hosts))) {
            entries.remove(place);
            return null;
        }
        put(entries, place, known);
        return known;
    }

    /** Records that a class path entry has been uploaded. */
    void put(@Nullable Fingerprint place, UploadedClassPathEntry stored) {
        hashCache.put(place, stored);
    }

    /** Returns the stored copy of these system properties, or null if none is known or the hosts no longer have it. */
    UploadedClassPathEntry.@Nullable Encrypted findProperties(Map<String, String> values, Hosts hosts) {
        UploadedClassPathEntry.Encrypted known = properties.get(values);
        return known != null && isStored(known.blob(), hosts) ? known : null;
    }

    /** Records that system properties have been uploaded. They are never cached on disk. */
    void putProperties(Map<String, String> values, UploadedClassPathEntry.Encrypted stored) {
        put(properties, values, stored);
    }

    private boolean isStored(BlobReference stored, Hosts hosts) {
        var key = new BlobInSpace(stored, hosts.space());
        Long last = confirmedNanos.get(key);
        if (last != null && System.nanoTime() - last < FRESH_NANOS) {
            return true;
        }
        try {
            boolean isStored = hosts.blobClient().renew(stored);
            if (isStored) {
                put(confirmedNanos, key, System.nanoTime());
            }
            return isStored;
        } catch (IOException e) {
            return false; // the upload will report the error
        }
    }

    private static <K, V> void put(Map<K, V> map, K key, V value) {
        if (map.size() >= MAX_ENTRIES) {
            map.clear();
        }
        map.put(key, value);
    }
}
