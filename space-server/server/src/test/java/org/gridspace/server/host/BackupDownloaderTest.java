package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.rmi.RemoteException;
import java.rmi.ServerException;
import java.rmi.UnmarshalException;
import org.gridspace.client.SpaceControl;
import org.junit.jupiter.api.Test;

class BackupDownloaderTest {
    private static void downloadFromAHostThatThrows(RemoteException problem) throws Exception {
        var host = (SpaceControl) Proxy.newProxyInstance(
                SpaceControl.class.getClassLoader(),
                new Class<?>[] {SpaceControl.class},
                (proxy, method, arguments) -> {
                    throw problem;
                });
        new BackupDownloader(host, 60_000)
                .copyingTo(OutputStream.nullOutputStream())
                .close();
    }

    @Test
    void backup_whoseConnectionEnds_saysThatItIsIncomplete() {
        assertThatThrownBy(() -> downloadFromAHostThatThrows(
                        new UnmarshalException("exception unmarshalling response", new EOFException())))
                .isInstanceOf(RemoteException.class)
                .hasMessageContainingAll("connection", "incomplete", "again")
                .hasMessageNotContaining("unmarshalling");
    }

    @Test
    void backup_thatTheHostRefuses_keepsItsReason() {
        assertThatThrownBy(() -> downloadFromAHostThatThrows(
                        new ServerException("in server thread", new RemoteException("no leader"))))
                .hasMessageContaining("no leader");
    }
}
