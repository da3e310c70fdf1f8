package org.gridspace.grid;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ObjectInputStream;
import org.junit.jupiter.api.Test;

/** A program may have stored a task's failure, whose causes include exceptions that have since moved. */
class StoredFailureTest {
    @Test
    void causesOfFailures_serializedByTheLevel4Release_canBeRead() throws Exception {
        try (var in = new ObjectInputStream(getClass().getResourceAsStream("b8e9f51d-failure.ser"))) {
            var read = (Throwable) in.readObject();

            assertThat(read).hasMessage("was refused");
            assertThat(read.getCause()).hasToString("java.io.IOException: full");
        }
    }
}
