package org.gridspace.local.memorymodel.interpreter;

import org.gridspace.task.SharedObject;

/** A shared object that serves as a monitor, as a volatile field, or as the state that a lock's condition tests. */
final class Gate extends SharedObject {
    private int signals;
    private volatile int volatileSignals;

    /** Records a signal. The caller holds a lock. */
    void open(int number) {
        signals = number;
    }

    /** Returns whether a signal was sent. The caller holds a lock. */
    boolean isOpen(int number) {
        return signals >= number;
    }

    synchronized void openAndNotify(int number) {
        open(number);
        notifyAll();
    }

    synchronized void await(int number) throws InterruptedException {
        while (!isOpen(number)) {
            wait();
        }
    }

    synchronized void runExclusively(Action body) throws Exception {
        body.run();
    }

    void openVolatile(int number) {
        volatileSignals = number;
    }

    void spin(int number) {
        while (volatileSignals < number) {
            Thread.onSpinWait();
        }
    }
}
