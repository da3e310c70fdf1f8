package org.gridspace.server.service;

import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.Polling;

/**
 * How a replica's engines are made: an empty one at first, others from images.
 *
 * @param hashSeed keys the hash indexes, known to no client; may be another one on each replica
 * @param limits how much the space keeps
 * @param polling how foreign transactions' managers are asked
 */
public record Engines(long hashSeed, EngineLimits limits, Polling polling) {
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Ordinary ones with a seed that nobody can guess. */
    public static Engines standard(Polling polling) {
        return new Engines(RANDOM.nextLong(), EngineLimits.DEFAULT, polling);
    }

    SpaceEngine empty() {
        return new SpaceEngine(hashSeed, limits, polling);
    }

    /** One in the state of an image. */
    public SpaceEngine restore(InputStream image) throws IOException {
        return SpaceEngine.restore(image, hashSeed, limits, polling);
    }
}
