package org.gridspace.admin.queue;

import java.util.Locale;
import java.util.stream.Collectors;
import org.gridspace.client.session.ClientName;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.codec.ValueDescription;
import org.gridspace.common.Texts;
import org.gridspace.insight.AccountFigures;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;

/** Turns the values, queries and names in an account into bounded text without control characters. Stateless. */
final class Words {
    /** The length of a text that is quoted in a title. */
    static final int SHORT = 80;

    static final int LONG = 300;

    private Words() {}

    static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    static String quoted(String text, int maxChars) {
        return "“" + Texts.shortened(Texts.cleaned(text, maxChars + 1), maxChars) + "”";
    }

    /** Returns whether a title shows the whole text. */
    static boolean isShort(String text) {
        return text.length() <= SHORT;
    }

    static String value(FieldPreview cell) {
        byte[] shown = cell.shown();
        if (shown == null || !cell.isWhole()) {
            return "(a long value)";
        }
        try {
            ValueDescription value = FieldValueTextConverter.tree(shown);
            if (value instanceof ValueDescription.Constant constant) {
                return Texts.cleaned(constant.name(), SHORT);
            }
            return value.plain() instanceof String text
                    ? quoted(text, SHORT)
                    : Texts.cleaned(String.valueOf(value.plain()), SHORT);
        } catch (IllegalArgumentException e) {
            return "(an unreadable value)";
        }
    }

    /** Returns the conditions of a query, such as {@code state = “NEW”}, or an empty string if it has none. */
    static String conditions(AccountFigures.Consumer consumer) {
        return Texts.cleaned(consumer.demands().stream().map(Words::condition).collect(Collectors.joining(", ")), LONG);
    }

    private static String condition(Answer.Demand demand) {
        return demand.field() + " " + demand.comparison().sign() + " " + value(demand.wanted());
    }

    static String query(AccountFigures.Consumer consumer) {
        String conditions = consumer.demands().isEmpty() ? "any" : conditions(consumer);
        String groups = consumer.groupField().isEmpty()
                ? ""
                : ", " + (consumer.groupLimit() == 1 ? "one" : consumer.groupLimit()) + " at a time per "
                        + Texts.cleaned(consumer.groupField(), SHORT);
        return consumer.isKnown() ? conditions + groups : "various";
    }

    static ClientName.Parsed name(AccountFigures.Consumer consumer) {
        return ClientName.Parsed.parse(Texts.cleaned(consumer.client(), LONG));
    }

    static String program(AccountFigures.Consumer consumer) {
        return name(consumer).shownProgram();
    }

    /** Returns a description such as {@code packer (process 4711 on pike)}. */
    static String client(AccountFigures.Consumer consumer) {
        ClientName.Parsed name = name(consumer);
        String machine = name.machine().isEmpty() ? "" : " on " + name.machine();
        return program(consumer) + (name.process().isEmpty() ? "" : " (process " + name.process() + machine + ")");
    }
}
