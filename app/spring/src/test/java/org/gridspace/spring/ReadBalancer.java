package org.gridspace.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.springframework.aop.support.AopUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** Sends each query to a replica unless its transaction has written, as Pgpool-II does. */
final class ReadBalancer extends DelegatingDataSource {
    private final DataSource replica;

    ReadBalancer(DataSource primary, DataSource replica) {
        super(primary);
        this.replica = replica;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return proxy(Connection.class, new Session(super.getConnection(), replica.getConnection()));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(ReadBalancer.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static final class Session implements InvocationHandler {
        private final Connection primary;
        private final Connection replica;
        private boolean hasWritten;

        Session(Connection primary, Connection replica) {
            this.primary = primary;
            this.replica = replica;
        }

        private Connection route(Object[] arguments) throws SQLException {
            if (arguments == null || !(arguments[0] instanceof String statement)) {
                return primary;
            } else if (statement.startsWith("SELECT")) {
                return hasWritten ? primary : replica;
            }
            hasWritten = !primary.getAutoCommit();
            return primary;
        }

        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            switch (method.getName()) {
                case "createStatement" -> {
                    return proxy(
                            Statement.class,
                            (statement, call, values) -> AopUtils.invokeJoinpointUsingReflection(
                                    route(values).createStatement(), call, values));
                }
                case "commit", "rollback" -> hasWritten = false;
                case "close" -> replica.close();
                default -> {}
            }
            return AopUtils.invokeJoinpointUsingReflection(route(arguments), method, arguments);
        }
    }
}
