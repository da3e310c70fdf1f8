package org.gridspace.spring;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.springframework.aop.support.AopUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Lets a test stop the outbox's relay at one of its statements. */
final class ObservedDatabase extends DelegatingDataSource {
    private final AtomicReference<Trap> trap = new AtomicReference<>();

    enum Point {
        AFTER_READING(false, "SELECT seq, id"),
        BEFORE_MARKING(true, "UPDATE gridspace_outbox"),
        AFTER_MARKING(false, "UPDATE gridspace_outbox"),
        BEFORE_DELETING(true, "DELETE FROM gridspace_outbox"),
        AFTER_DELETING(false, "DELETE FROM gridspace_outbox");

        private final boolean isBefore;
        private final String statement;

        Point(boolean isBefore, String statement) {
            this.isBefore = isBefore;
            this.statement = statement;
        }
    }

    private record Trap(Point point, Runnable action) {}

    ObservedDatabase(DataSource target) {
        super(target);
    }

    static DataSource inMemory() {
        return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    /** Runs an action on the relay's thread, the next time that it reaches a point. */
    void at(Point point, Runnable action) {
        trap.set(new Trap(point, action));
    }

    private void reach(boolean isBefore, String statement) {
        Trap next = trap.get();
        if (next != null
                && next.point.isBefore == isBefore
                && statement.startsWith(next.point.statement)
                && trap.compareAndSet(next, null)) {
            next.action.run();
        }
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection target = super.getConnection();
        var last = new AtomicReference<>("");
        return (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("equals")) {
                        return proxy == arguments[0];
                    } else if (method.getName().equals("prepareStatement")) {
                        last.set((String) arguments[0]);
                        reach(true, last.get());
                    }
                    Object result = AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
                    if (method.getName().equals("close")) {
                        reach(false, last.get());
                    }
                    return result;
                });
    }
}
