package org.gridspace.server.replication;

/** The log of a space on three hosts. */
class ReplicatedLogContractTest extends RatisLogContractTest {
    @Override
    int hosts() {
        return 3;
    }
}
