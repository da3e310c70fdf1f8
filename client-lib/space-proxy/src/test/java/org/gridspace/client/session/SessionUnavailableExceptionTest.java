package org.gridspace.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import org.gridspace.failure.SessionLost;
import org.junit.jupiter.api.Test;

class SessionUnavailableExceptionTest {
    @Test
    void cause_sentOn_needsNoClassOfThisPackage() throws Exception {
        var problem = new SessionLost("lost", new SessionEndedException("the space has ended it"));
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(problem);
        }
        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            Throwable cause = ((SessionLost) in.readObject()).getCause();
            assertThat(cause).isExactlyInstanceOf(IOException.class).hasMessage("the space has ended it");
            assertThat(cause.getStackTrace()).isEqualTo(problem.getCause().getStackTrace());
        }
    }
}
