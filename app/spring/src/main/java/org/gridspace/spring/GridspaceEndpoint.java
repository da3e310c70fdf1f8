package org.gridspace.spring;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.client.account.Problem;
import org.gridspace.client.account.QueueAccount;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.failure.GridException;
import org.gridspace.insight.FailureCause;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.lang.Nullable;

/**
 * The Actuator endpoint, which shows the console's account of the queues and offers its actions. Any sentence may quote a field, so
 * without {@code show-values} an answer has only names, states and numbers. Thread-safe.
 *
 * <p>Optional parameters have Spring's own {@code Nullable}, the only annotation that both Spring Boot 3.5 and 4 recognize.
 */
@WebEndpoint(id = "gridspace", defaultAccess = Access.READ_ONLY)
final class GridspaceEndpoint {
    private static final int DEAD_PER_PAGE = 100;

    /** The only form of a failure's cause that has no part of a message. */
    private static final Pattern EXCEPTION_AND_PLACE =
            Pattern.compile("[\\w$.]+ at [\\w$.]+:\\d+(, from [\\w$.]+:\\d+)*");

    private final GridConnection connection;
    private final Duration timeout;
    private final Settings settings;

    /** The properties below {@code management.endpoint.gridspace}, which mean the same as for the endpoint {@code env}. */
    record Settings(
            @DefaultValue("never") Show showValues,
            @DefaultValue Set<String> roles) {}

    GridspaceEndpoint(GridConnection connection, Duration timeout, Settings settings) {
        this.connection = connection;
        this.timeout = timeout;
        this.settings = settings;
    }

    @ReadOperation
    public WebEndpointResponse<Object> queues(SecurityContext caller) {
        boolean hasValues = settings.showValues().isShown(caller, settings.roles());
        return answer(client -> {
            SpaceReport report = SpaceReport.read(client);
            return object(
                    "problems",
                            report.account().problems().stream()
                                    .map(each -> hasValues ? each : withoutValues(each))
                                    .toList(),
                    "queues",
                            report.account().queues().stream()
                                    .map(each -> hasValues ? each : withoutValues(each))
                                    .toList(),
                    "throttles",
                            report.throttles().stream()
                                    .map(each -> object(
                                            "className",
                                            each.className(),
                                            "paused",
                                            each.isPaused(),
                                            "claims",
                                            each.claims(),
                                            "periodMillis",
                                            each.periodMillis()))
                                    .toList(),
                    "schedules", report.schedules());
        });
    }

    private static Object withoutValues(Problem problem) {
        return object(
                "cause",
                problem.cause(),
                "state",
                problem.state(),
                "level",
                problem.level(),
                "className",
                problem.className(),
                "entry",
                problem.entry());
    }

    private static Object withoutValues(QueueAccount queue) {
        List<?> states = queue.states().stream()
                .map(each -> object(
                        "state",
                        each.state(),
                        "ahead",
                        each.ahead(),
                        "count",
                        each.count(),
                        "forMillis",
                        each.forMillis(),
                        "entry",
                        each.entry()))
                .toList();
        return object(
                "name",
                queue.name(),
                "className",
                queue.className(),
                "entries",
                queue.entries(),
                "bytes",
                queue.bytes(),
                "exact",
                queue.exact(),
                "states",
                states);
    }

    @ReadOperation
    public WebEndpointResponse<Object> list(
            SecurityContext caller, @Selector String list, @Nullable String className, @Nullable Long after) {
        if (!list.equals("dead")) {
            return failure("the only list is dead", WebEndpointResponse.STATUS_NOT_FOUND);
        }
        boolean hasValues = settings.showValues().isShown(caller, settings.roles());
        return answer(client -> object(
                "entries",
                new QueueEditor(client)
                        .dead(className, after == null ? 0 : Math.max(0, after))
                        .limit(DEAD_PER_PAGE)
                        .map(each -> describe(each, hasValues))
                        .toList()));
    }

    private static Object describe(QueueEditor.Dead dead, boolean hasValues) {
        Map<String, Object> shown = object(
                "entry", dead.number(), "className", dead.entry().type().className(), "attempts", dead.attempts());
        String cause = FailureCause.of(dead.reason());
        if (EXCEPTION_AND_PLACE.matcher(cause).matches()) {
            shown.put("exception", cause);
        }
        if (hasValues) {
            shown.put("reason", dead.reason());
            shown.put("fields", FieldValueTextConverter.describe(dead.entry()));
        }
        return shown;
    }

    @WriteOperation
    public WebEndpointResponse<Object> change(
            @Selector String action, @Nullable Long entry, @Nullable String className, @Nullable String schedule) {
        if (Stream.of(entry, className, schedule).filter(Objects::nonNull).count() != 1) {
            return failure("give exactly one of entry, className and schedule", WebEndpointResponse.STATUS_BAD_REQUEST);
        }
        return answer(client -> {
            var editor = new QueueEditor(client);
            if (entry != null) {
                return object("changed", editor.changeEntry(action, entry) ? 1 : 0);
            } else if (className != null) {
                return object("changed", editor.changeClass(action, className));
            }
            editor.changeSchedule(action, Objects.requireNonNull(schedule));
            return object("changed", 1);
        });
    }

    /** Puts the cause of a failure into the body, because Spring's error page would hide it. */
    private WebEndpointResponse<Object> answer(GridConnection.Call<Object> call) {
        try {
            connection.await(timeout);
            return new WebEndpointResponse<>(connection
                    .call(call)
                    .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .join());
        } catch (CompletionException | GridException e) {
            Throwable cause = e instanceof CompletionException ? Objects.requireNonNull(e.getCause()) : e;
            if (cause instanceof IllegalArgumentException) {
                return failure(String.valueOf(cause.getMessage()), WebEndpointResponse.STATUS_BAD_REQUEST);
            }
            return failure(
                    cause instanceof TimeoutException
                            ? "the space has not finished within gridspace.write-timeout; a change may still take effect"
                            : String.valueOf(cause.getMessage()),
                    WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE);
        }
    }

    private static WebEndpointResponse<Object> failure(String message, int status) {
        return new WebEndpointResponse<>(object("error", message), status);
    }

    private static Map<String, Object> object(Object... namesAndValues) {
        Map<String, Object> members = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            members.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return members;
    }
}
