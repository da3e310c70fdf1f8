package org.gridspace.server.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.gridspace.client.chunk.BlobClient;
import org.gridspace.client.chunk.BlobOutputStream;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.client.chunk.ChunkNotFoundException;
import org.gridspace.job.JobIds;
import org.gridspace.keys.Role;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.wire.UploadClaim;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests who can delete a large value. */
class LargeValueRightsTest extends JobScenario {
    private BlobClient blobClientOf(String name, Role role) throws Exception {
        return keyed.connect(member(name, role)).blobClient();
    }

    private static BlobReference store(BlobClient blobClient, String content) throws IOException {
        try (BlobOutputStream out = blobClient.store()) {
            out.write(content.repeat(300_000).getBytes(UTF_8));
            return out.finish();
        }
    }

    private static boolean exists(BlobClient blobClient, BlobReference blob) throws IOException {
        try (InputStream in = blobClient.read(blob)) {
            return in.readAllBytes().length == blob.length();
        } catch (ChunkNotFoundException e) {
            return false;
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"WORKER", "USER"})
    void drop_byAnotherMemberWithTheSameContent_leavesTheValueUntilItsOwnerDropsIt(Role role) throws Exception {
        BlobClient owner = blobClientOf("ada", Role.USER);
        BlobClient other = blobClientOf("eve", role);
        BlobReference input = store(owner, "input");

        other.drop(input);
        assertThat(store(other, "input")).isEqualTo(input);
        assertThat(other.renew(input)).isTrue();
        other.drop(input);
        other.drop(input);
        assertThat(exists(owner, input)).isTrue();

        assertThat(owner.renew(input)).isTrue();
        owner.drop(input);
        assertThat(exists(owner, input)).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"LENDER", "WORKER", "USER"})
    void dropResult_ofAWorkerThatServesTwoOwners_deletesOnlyForTheJobsOwner(Role role) throws Exception {
        UUID evesJob = JobIds.bind(UUID.randomUUID(), "eve");
        if (role == Role.LENDER) {
            RawSession lender = open(role);
            submitAndLease(lender, task(job, 1));
            RawSession eve = open("eve", Role.USER);
            eve.put(spec(evesJob));
            eve.put(task(evesJob, 1));
            lender.lease(task(evesJob, 1));
        }
        BlobClient owner = blobClientOf("ada", Role.USER);
        UUID worker = UUID.fromString(workerOf(role));
        BlobClient uploader = blobClientOf(role.toString(), role);
        store(uploader.forJob(evesJob), "other");
        BlobReference result = store(uploader.forJob(job), "result");
        BlobReference unmarked = store(uploader, "input");

        BlobClient other = blobClientOf("eve", Role.USER);
        other.dropResult(result, worker, true);
        other.dropResult(unmarked, worker, true);
        assertThat(exists(owner, result)).isTrue();
        assertThat(exists(owner, unmarked)).isTrue();

        owner.dropResult(result, worker, false);
        assertThat(exists(owner, result)).isFalse();
    }

    @Test
    void renew_ofAListThatEndsWithAJobMark_grantsThatJobNothing() throws Exception {
        BlobClient owner = blobClientOf("user", Role.USER);
        BlobClient other = blobClientOf("ada", Role.USER);
        BlobReference input = store(owner, "i");
        ByteBuffer names = ByteBuffer.allocate(2 * ChunkHash.BYTES);
        input.root().write(names);
        UploadClaim.jobMark(job).write(names);
        try (BlobOutputStream list = other.store()) {
            list.write(names.array());
            var result = new BlobReference(2 << 20, list.finish().root());
            assertThat(owner.renew(result)).isFalse();
        }

        other.dropResult(input, UUID.fromString(workerOf(Role.USER)), true);

        assertThat(exists(owner, input)).isTrue();
    }

    @Test
    void dropResult_fromAnEarlierRelease_deletesThatOfALenderOrOfTheOwnersWorker() throws Exception {
        submitAndLease(open(Role.LENDER), task(job, 1));
        BlobReference lent = store(blobClientOf("lender", Role.LENDER), "result");
        BlobClient user = blobClientOf("user", Role.USER);
        BlobReference own = store(user, "other");

        blobClientOf("ada", Role.USER).dropResult(lent, UUID.fromString(workerOf(Role.LENDER)), false);
        user.dropResult(own, UUID.fromString(workerOf(Role.USER)), false);

        assertThat(exists(user, lent)).isFalse();
        assertThat(exists(user, own)).isFalse();
    }
}
