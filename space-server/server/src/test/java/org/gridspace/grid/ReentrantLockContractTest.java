package org.gridspace.grid;

import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** The measure: what the contract demands is what a {@link ReentrantLock} does. */
class ReentrantLockContractTest extends LockContract {
    @Override
    Lock newLock() {
        return new ReentrantLock(true);
    }

    @Override
    boolean isMine(Lock lock) {
        return ((ReentrantLock) lock).isHeldByCurrentThread();
    }
}
