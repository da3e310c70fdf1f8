package org.gridspace.sandbox.runtime.grid;

import java.util.List;
import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.jspecify.annotations.Nullable;

/** Encodes the entries and templates of one job, and fills in their job ID. Thread-safe. */
final class JobEntryPacker {
    private static final String FIELD = "job";
    private static final String UUID_TYPE = UUID.class.getName();

    private final EntryCodec codec;
    private final byte[] job;

    JobEntryPacker(EntryCodec codec, UUID job) {
        this.codec = codec;
        this.job = codec.encode(job);
    }

    /** Encodes a template. If its {@code job} field is null, this job's ID is used. */
    PackedEntry pack(@Nullable Entry template) {
        return withJob(codec.pack(required(template)));
    }

    /** Like {@link #pack}, for an entry that is to be written. */
    PackedEntry packToWrite(@Nullable Entry entry) {
        return withJob(codec.packEntryToWrite(required(entry)));
    }

    private static Entry required(@Nullable Entry entryOrTemplate) {
        if (entryOrTemplate == null) {
            throw new IllegalArgumentException("a job's entry or template must not be null");
        }
        return entryOrTemplate;
    }

    private PackedEntry withJob(PackedEntry packed) {
        List<EntryType.Field> fields = packed.type().fields();
        byte @Nullable [] @Nullable [] filled = null;
        boolean found = false;
        for (int i = 0; i < fields.size(); i++) {
            if (!fields.get(i).name().equals(FIELD) || !fields.get(i).typeName().equals(UUID_TYPE)) {
                continue;
            }
            found = true;
            if (filled == null) {
                filled = PackedFields.unpack(packed.fields(), fields.size());
            }
            if (filled[i] == null) {
                filled[i] = job;
            }
        }
        if (!found) {
            throw new IllegalArgumentException("entry class " + packed.type().className()
                    + " has no public field 'UUID job', which every entry of a job"
                    + " needs; add the field or extend JobBound");
        }
        return filled == null ? packed : new PackedEntry(packed.type(), PackedFields.pack(filled));
    }
}
