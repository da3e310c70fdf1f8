package org.gridspace.graph;

import java.io.IOException;
import java.util.Objects;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * Serialized in place of a {@code ServiceLoader}. The reader looks up the providers again with its own class loader.
 */
final class Services extends StandIn {
    private static final UnsafeFieldAccessor SERVICE = field("service");
    private static final UnsafeFieldAccessor LOADER = field("loader");

    private final Class<?> service;
    private final @Nullable ClassLoader loader;

    Services(ServiceLoader<?> services) {
        this.service = (Class<?>) Objects.requireNonNull(SERVICE.get(services));
        this.loader = (ClassLoader) LOADER.get(services);
    }

    private static UnsafeFieldAccessor field(String name) {
        return Objects.requireNonNull(UnsafeFieldAccessor.of(ServiceLoader.class, name), name);
    }

    @Override
    void checkUntrusted(AllowedClasses allowed) throws IOException {
        requireAccepted(allowed, ServiceLoader.class);
    }

    @Override
    Object original() {
        Services.class.getModule().addUses(service); // a named module may load only the services that it uses
        return ServiceLoader.load(service, loader);
    }
}
