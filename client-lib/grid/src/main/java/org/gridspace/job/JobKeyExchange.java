package org.gridspace.job;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import javax.crypto.KeyAgreement;
import org.gridspace.annotation.Internal;
import org.gridspace.keys.Attestation;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.jspecify.annotations.Nullable;

/**
 * Passes a {@link JobKey} from a master to a trusted worker through a space, without revealing the key to the space's
 * hosts. Each side creates an X25519 key pair for one exchange, and the job key is encrypted with the resulting shared
 * secret. The master authenticates the worker by the signature of its request. The worker authenticates the key by its
 * ID, which the master has signed in the {@link JobSpecEntry}. An instance is the worker's side of one exchange.
 * Immutable.
 */
@Internal
public final class JobKeyExchange {
    private static final String ALGORITHM = "X25519";

    private final KeyPair pair = newPair();
    private final JobKeyRequestEntry request;

    /** Starts an exchange for the key of a job. */
    public JobKeyExchange(UUID job, MemberCredentials worker) {
        request = JobKeyRequestEntry.template(job);
        request.workerKey = encode(pair);
        request.attestation = Attestation.sign(worker, request.statement());
    }

    /** Returns the entry that the worker writes. */
    public JobKeyRequestEntry request() {
        return request;
    }

    /**
     * Returns the master's reply to a request. It contains the key only if the request is valid and was signed by a
     * member whose owner is trusted.
     */
    public static JobKeyEntry reply(
            JobKeyRequestEntry request, JobKey key, MemberCredentials master, Predicate<String> isTrustedOwner) {
        JobKeyEntry reply = JobKeyEntry.replyTo(request);
        Member signer = Attestation.signer(master, request.statement(), request.attestation);
        if (signer != null && isTrustedOwner.test(signer.owner())) {
            KeyPair own = newPair();
            reply.masterKey = encode(own);
            reply.sealedKey = agree(own, request.workerKey)
                    .map(shared -> shared.seal(
                            key.bytes(signer.owner().equals(master.member().owner()))))
                    .orElse(null);
        }
        return reply;
    }

    /** Returns the key in the master's reply; empty if there is none, or it is not the key with the given ID. */
    public Optional<JobKey> keyIn(JobKeyEntry reply, String keyId) {
        byte[] sealed = reply.sealedKey;
        try {
            return sealed == null
                    ? Optional.empty()
                    : agree(pair, reply.masterKey)
                            .map(shared -> new JobKey(shared.open(sealed)))
                            .filter(key -> key.id().equals(keyId));
        } catch (IllegalArgumentException e) { // not encrypted for this worker
            return Optional.empty();
        }
    }

    private static KeyPair newPair() {
        try {
            return KeyPairGenerator.getInstance(ALGORITHM).generateKeyPair();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(
                    "a secured grid requires " + ALGORITHM + ", which this Java's security providers lack", e);
        }
    }

    private static String encode(KeyPair pair) {
        return Base64.getEncoder().encodeToString(pair.getPublic().getEncoded());
    }

    /** Returns the key that both sides compute, or empty if the other side's public key is invalid. */
    private static Optional<SymmetricKey> agree(KeyPair own, @Nullable String other) {
        try {
            var encoded = new X509EncodedKeySpec(Base64.getDecoder().decode(String.valueOf(other)));
            KeyAgreement agreement = KeyAgreement.getInstance(ALGORITHM);
            agreement.init(own.getPrivate());
            agreement.doPhase(KeyFactory.getInstance(ALGORITHM).generatePublic(encoded), true);
            return Optional.of(new SymmetricKey(agreement.generateSecret()));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
