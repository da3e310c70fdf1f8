package org.gridspace.admin;

import org.gridspace.server.engine.command.InspectionMetadata;

/** Empty {@link InspectionMetadata}. Tests override the methods that they need. */
public abstract class NothingNoted implements InspectionMetadata {
    @Override
    public long entryWritten(long entry) {
        return 0;
    }

    @Override
    public long waitBegan(long order) {
        return 0;
    }

    @Override
    public long transactionBegan(long transaction) {
        return 0;
    }

    @Override
    public long lastSessionOf(long transaction) {
        return 0;
    }

    @Override
    public long disconnectedSinceMillis(long session) {
        return 0;
    }

    @Override
    public String nameOf(long session) {
        return "";
    }

    @Override
    public String addressOf(long session) {
        return "";
    }

    @Override
    public Capacity capacity() {
        return new Capacity(1, 2, 3, 4);
    }
}
