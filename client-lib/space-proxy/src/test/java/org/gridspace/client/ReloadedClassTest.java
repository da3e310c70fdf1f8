package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import org.gridspace.entry.PackedEntry;
import org.junit.jupiter.api.Test;

class ReloadedClassTest {
    record Order(int id) {}

    @Test
    void unpack_onAThreadThatSeesTheEarlierClass_givesTheQueriedOne() throws Exception {
        URL[] classes = {Order.class.getProtectionDomain().getCodeSource().getLocation()};
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        try (var reloader = new URLClassLoader(classes, null)) {
            Class<?> reloaded = reloader.loadClass(Order.class.getName());
            QuerySet<?> query = QuerySet.of(Query.of(reloaded));
            PackedEntry packed = RemoteTypedSpace.pack(new Order(1));

            assertThat(query.unpack(packed)).isInstanceOf(reloaded);
            assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(context);
        }
    }
}
