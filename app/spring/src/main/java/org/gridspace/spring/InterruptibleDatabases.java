package org.gridspace.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;

/** Recognizes an H2 database that closes for all threads if one of them is interrupted while it uses the database's file. Stateless. */
final class InterruptibleDatabases {
    private static final System.Logger LOG = System.getLogger(InterruptibleDatabases.class.getName());
    private static final Pattern IN_A_FILE =
            Pattern.compile("(?i)jdbc:h2:(?!(?:\\w+:)*(?:async|retry|tcp|ssl|\\w*mem\\w*):)(?:file:)?([^;]*)");

    private InterruptibleDatabases() {}

    /** Refuses a listener that can be interrupted if the application has such a database. */
    static void refuse(String listener, BeanFactory beans) {
        if (!ClassUtils.isPresent("org.h2.Driver", null)) {
            return;
        }
        for (DataSource source : beans.getBeanProvider(DataSource.class)) {
            Matcher url = IN_A_FILE.matcher(urlOf(source));
            if (url.lookingAt()) {
                throw ListenerMethod.invalid(
                        listener,
                        "a timeout or a lost connection to the space interrupts it, which would close the H2 database for"
                                + " the whole application. Begin the database's URL with jdbc:h2:async:" + url.group(1)
                                + ", which opens the same files",
                        null);
            }
        }
    }

    private static String urlOf(DataSource source) {
        try (Connection connection = source.getConnection()) {
            return String.valueOf(connection.getMetaData().getURL());
        } catch (SQLException | RuntimeException e) { // such as a server that is down, or a source that needs a tenant
            LOG.log(System.Logger.Level.DEBUG, "Cannot tell whether a data source is an H2 database in a file", e);
            return "";
        }
    }
}
