package org.gridspace.admin.wait;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.gridspace.admin.finding.CommandHints;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.server.engine.command.InspectionTask;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.jspecify.annotations.Nullable;

/**
 * Fills a space with random entries of several versions of a class, and generates random requests that block in it. A
 * request may nearly match an entry, match only held entries, or match nothing. Other writes and takes continue while
 * the wait is diagnosed.
 */
final class RandomWaits {
    private static final String ORDER = "com.acme.Order";
    private static final String[] STATES = {"open", "paid", "shipped", "shiped", "Paid", "open ", "2027", "closed"};
    private static final String[] TYPES = {"string", "int", "long", "uuid", "boolean"};
    private static final String LONG_TEXT = "x".repeat(300);

    private final Random random;
    private final KnownSpace space = new KnownSpace();
    private final List<Integer> types = new ArrayList<>();
    private final Map<String, byte[]> asked = new HashMap<>();
    private final Map<String, byte[]> values = new HashMap<>();
    private final Map<Integer, List<EntryType.Field>> fields = new HashMap<>();
    private final int customers;

    /** A request, its diagnosis, and the false claims in that diagnosis. */
    record Told(String question, WaitDiagnosis verdict, List<String> faults) {}

    RandomWaits(Random random, int entries) {
        this.random = random;
        this.customers = 1 + random.nextInt(random.nextBoolean() ? 5 : 2_000);
        define(ORDER, List.of(), "amount:java.lang.Integer", "customer", "note:java.lang.Object", "state");
        if (random.nextInt(3) == 0) {
            define(ORDER, List.of(), "amount:java.lang.Integer", "customer", "due", "note:java.lang.Object", "state");
        }
        if (random.nextInt(3) == 0) {
            define(ORDER, List.of(), "amount", "customer", "note:java.lang.Object", "state");
        }
        if (random.nextInt(4) == 0) {
            define(ORDER, List.of(), "customer", "note:java.lang.Object");
        }
        if (random.nextInt(4) == 0) {
            define("com.acme.Express", space.types.get(types.get(0)).levels(), "speed:java.lang.Integer");
        }
        if (random.nextInt(4) == 0) {
            define("com.acme.Orders", List.of(), "state");
        }
        int few = random.nextInt(types.size());
        for (int i = 0; i < entries; i++) {
            boolean isFew = random.nextInt(50) == 0;
            write(types.get(isFew ? few : random.nextInt(types.size()) % (1 + i % types.size())), 0);
        }
    }

    private void define(String className, List<EntryType.Level> above, String... fields) {
        var levels = new ArrayList<>(above);
        levels.add(new EntryType.Level(
                className,
                Arrays.stream(fields)
                        .map(field -> field.split(":"))
                        .map(field -> new EntryType.Field(field[0], field.length > 1 ? field[1] : "java.lang.String"))
                        .toList()));
        types.add(space.define(new EntryType(levels)));
    }

    private byte @Nullable [] value(EntryType.Field field) {
        if (random.nextInt(20) == 0) {
            return null;
        }
        String text = Integer.toString(random.nextInt(10));
        return switch (field.name()) {
            case "state" -> parsed("string", STATES[random.nextInt(random.nextInt(STATES.length) + 1)]);
            case "customer" -> parsed("string", "customer " + random.nextInt(customers));
            case "amount" -> parsed(field.typeName().endsWith("Integer") ? "int" : "string", text);
            case "note" -> note();
            default -> parsed(field.typeName().endsWith("Integer") ? "int" : "string", text);
        };
    }

    private byte[] parsed(String type, String text) {
        return values.computeIfAbsent(type + text, ignored -> FieldValueTextConverter.parse(type, text));
    }

    private byte[] note() {
        String type = TYPES[random.nextInt(1 + random.nextInt(TYPES.length))];
        return switch (type) {
            case "string" ->
                parsed(
                        type,
                        random.nextInt(4) == 0 ? LONG_TEXT + random.nextInt(3) : Integer.toString(random.nextInt(5)));
            case "uuid" -> parsed(type, "00000000-0000-0000-0000-00000000000" + random.nextInt(5));
            case "boolean" -> parsed(type, "true");
            default -> parsed(type, Integer.toString(random.nextInt(5)));
        };
    }

    private void write(int type, long transaction) {
        List<EntryType.Field> fields = this.fields.computeIfAbsent(
                type, number -> space.types.get(number).fields());
        space.write(type, fields.stream().map(this::value).toArray(byte[][]::new), transaction);
    }

    /** Performs a random operation as another client. */
    private void act() {
        var open = new ArrayList<>(space.transactions.keySet());
        long one = open.isEmpty() || random.nextInt(3) == 0 ? 0 : open.get(random.nextInt(open.size()));
        int what = random.nextInt(10);
        if (what < 4) {
            write(types.get(random.nextInt(types.size())), one);
        } else if (what < 8) {
            int type = types.get(random.nextInt(types.size()));
            var any = new EncodedTemplate(
                    type, PackedFields.pack(new byte[space.types.get(type).fieldCount()][]));
            space.match(what < 7 ? MatchKind.TAKE : MatchKind.READ, any, one, 0);
        } else if (what < 9 && open.size() < 5) {
            space.begin(1_000 + random.nextInt(100_000));
        } else if (one != 0) {
            space.end(one, random.nextBoolean());
        }
    }

    /** Returns a template that either nearly matches an existing entry or does not match at all. */
    private EncodedTemplate template(boolean anyVersion) {
        int type = types.get(random.nextInt(types.size()));
        List<EntryType.Field> fields = space.types.get(type).fields();
        KnownSpace.Known like = space.entries.get(
                1 + (long) (random.nextDouble() * space.engine.idCounters().entry()));
        byte[][] values = new byte[fields.size()][];
        var conditions = new ArrayList<Condition>();
        for (int i = 0; i < values.length; i++) {
            if (random.nextInt(2) == 0) {
                continue;
            }
            boolean same = like != null && like.type == type && random.nextInt(3) > 0;
            byte[] value = same ? like.values[i] : random.nextInt(4) == 0 ? note() : value(fields.get(i));
            if (value != null && random.nextInt(6) == 0) {
                Comparison[] all = Comparison.values();
                conditions.add(new Condition(i, all[random.nextInt(all.length)], value));
            } else {
                values[i] = value;
            }
            if (value != null) {
                asked.put(fields.get(i).name(), value);
            }
        }
        return new EncodedTemplate(
                anyVersion ? EntryType.ANY_VERSION + type : type, PackedFields.pack(values), conditions);
    }

    /** Makes a random request and diagnoses it. Returns null if the request was served immediately. */
    @Nullable
    Told next() {
        asked.clear();
        space.pass(random.nextInt(5_000));
        for (int i = random.nextInt(4); i > 0; i--) {
            act();
        }
        return random.nextInt(3) == 0 ? foresee() : explain();
    }

    private Told foresee() {
        EncodedTemplate template = template(false);
        EntryType type = space.types.get(template.typeId());
        byte[][] values = PackedFields.unpack(template.fields(), type.fieldCount());
        var tests = new ArrayList<Filter.Test>();
        for (int i = 0; i < values.length; i++) {
            if (values[i] != null) {
                tests.add(new Filter.Test(type.fields().get(i).name(), Filter.Comparison.IS, values[i]));
            }
        }
        String name = random.nextInt(10) == 0 ? "com.acme.Ordr" : type.className();
        return told(new Question.Foresee(new Filter(name, tests), random.nextBoolean()), name);
    }

    private @Nullable Told explain() {
        boolean anyVersion = random.nextInt(3) > 0;
        var open = new ArrayList<>(space.transactions.keySet());
        long under = open.isEmpty() || random.nextInt(4) > 0 ? 0 : open.get(random.nextInt(open.size()));
        EncodedTemplate template = template(anyVersion);
        boolean isPlain = asked.values().stream().allMatch(value -> value.length < LONG_TEXT.length());
        long wait = isPlain && random.nextInt(8) == 0
                ? space.takeAny(List.of(template, template(anyVersion)))
                : space.match(
                        random.nextInt(4) == 0 ? MatchKind.READ : MatchKind.TAKE,
                        template,
                        under,
                        random.nextBoolean() ? KnownSpace.FOREVER : 1_000_000);
        if (wait == 0) {
            return null;
        }
        Told told = told(new Question.Explain(wait), "");
        space.withdraw(wait);
        space.acknowledge();
        return told;
    }

    private Told told(Question question, String className) {
        space.gone.clear();
        InspectionTask inquiry = space.engine.inspect(question, space);
        boolean busy = random.nextBoolean();
        Answer answer;
        while ((answer = inquiry.advance(1 + random.nextInt(1_000))) == null) {
            for (int i = busy ? random.nextInt(20) : 0; i > 0; i--) {
                act();
            }
        }
        if (!(answer instanceof Answer.Explanation found)) {
            boolean isSo = question instanceof Question.Explain explain && !space.waits(explain.request());
            return new Told("", null, isSo ? List.of() : List.of("it still waits"));
        }
        var explainer = new WaitExplainer(
                found, className, space.types, client -> "billing", space.now, new CommandHints("shop", ""));
        int type = found.asked().wanted().get(0).type();
        String meant = className.isEmpty() ? space.types.get(type).className() : className;
        WaitDiagnosis verdict = explainer.verdict();
        List<String> faults = new ClaimCheck(space, found, meant, asked).faultsOf(explainer.claims(), verdict);
        return new Told(verdict.wanted(), verdict, faults);
    }
}
