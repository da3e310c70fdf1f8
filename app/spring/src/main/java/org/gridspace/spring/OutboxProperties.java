package org.gridspace.spring;

import org.springframework.boot.context.properties.bind.DefaultValue;

/** The properties that start with {@code gridspace.outbox}, which {@code spring-configuration-metadata.json} describes. */
record OutboxProperties(
        boolean enabled,
        @DefaultValue("gridspace_outbox") String table,
        @DefaultValue("embedded") Initialization initializeSchema) {
    /** The databases in which a missing table is created. */
    enum Initialization {
        EMBEDDED,
        ALWAYS,
        NEVER
    }

    OutboxProperties {
        table = table.strip();
        if (!table.matches("([A-Za-z_]\\w{0,62}\\.)?[A-Za-z_]\\w{0,62}")) { // it becomes part of SQL statements
            throw new IllegalArgumentException("gridspace.outbox.table must be a name of up to 63 letters, digits and"
                    + " underscores, optionally after a schema and a dot, but was " + table);
        }
    }
}
