package org.gridspace.cli;

import java.io.Serializable;
import java.math.BigDecimal;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Generates orders, and conditions for them that have a mistake. */
public final class MistakenConditions {
    private static final List<Object> TAGS = List.of(7, 8, "express");

    /** The states of an order. */
    public enum State {
        OPEN,
        PAID,
        SHIPPED
    }

    /** A record inside an entry. */
    public record Address(String street) implements Serializable {}

    /** An entry with each kind of field. */
    public record Order(
            int id,
            State state,
            long amount,
            BigDecimal price,
            Object tag,
            Address address,
            List<String> items,
            String note,
            boolean urgent) {}

    /**
     * A condition as a user has typed it.
     *
     * @param meant the orders that the corrected condition selects
     */
    public record Mistake(String condition, Predicate<Order> meant) {}

    private MistakenConditions() {}

    /** Returns orders with few different values, so that some share each value. */
    public static List<Order> orders(Random random, int count) {
        return IntStream.range(0, count)
                .mapToObj(id -> new Order(
                        id,
                        State.values()[random.nextInt(3)],
                        random.nextInt(3),
                        BigDecimal.valueOf(199 + random.nextInt(2), 1).setScale(2 + random.nextInt(2)),
                        TAGS.get(random.nextInt(3)),
                        new Address("Elm" + random.nextInt(2)),
                        List.of("pen" + random.nextInt(2)),
                        "note" + random.nextInt(2),
                        random.nextBoolean()))
                .toList();
    }

    /** Returns one mistake of each kind. Each is meant to spare the given order, and those that resemble it. */
    public static List<Mistake> sparing(Order spared, Random random) {
        String state = spared.state().name();
        Predicate<Order> otherState = order -> order.state() != spared.state();
        Predicate<Order> otherAmount = order -> order.amount() != spared.amount();
        Predicate<Order> otherPrice = order -> order.price().compareTo(spared.price()) != 0;
        Predicate<Order> otherTag = order -> !order.tag().equals(spared.tag());
        Predicate<Order> otherAddress = order -> !order.address().equals(spared.address());
        Predicate<Order> otherNote = order -> !order.note().equals(spared.note());
        String wrongType =
                List.of("int", "short", "double", "string", "decimal").get(random.nextInt(5));
        return List.of(
                new Mistake("state!=" + misspelled(state, random), otherState),
                new Mistake("note!=", otherNote),
                new Mistake("note!=" + spared.note() + ",note9", otherNote),
                new Mistake(
                        "note>'" + spared.note() + "'", order -> order.note().compareTo(spared.note()) > 0),
                new Mistake("note<strng:" + spared.note(), order -> order.note().compareTo(spared.note()) < 0),
                new Mistake("state!=enum:" + misspelled(state, random), otherState),
                new Mistake("state!=string:" + state, otherState),
                new Mistake("state>" + state, order -> order.state().compareTo(spared.state()) > 0),
                new Mistake(misspelled("state", random) + "!=" + state, otherState),
                new Mistake("amount!=" + wrongType + ":" + spared.amount(), otherAmount),
                new Mistake("amount>" + wrongType + ":" + spared.amount(), order -> order.amount() > spared.amount()),
                new Mistake("price!=" + spared.price().setScale(1), otherPrice),
                new Mistake("price!=double:" + spared.price(), otherPrice),
                new Mistake("tag!=" + spared.tag(), otherTag),
                new Mistake("tag!=long:7", order -> !order.tag().equals(7)),
                new Mistake("address!=" + spared.address().street(), otherAddress),
                new Mistake("address!=string:" + spared.address().street(), otherAddress),
                new Mistake(
                        "items!=string:" + spared.items().get(0),
                        order -> !order.items().equals(spared.items())),
                new Mistake("note!=" + misspelled("string", random) + "x:" + spared.note(), otherNote),
                new Mistake("note!=\"" + spared.note() + "\"", otherNote),
                new Mistake("note!==" + spared.note(), otherNote),
                new Mistake("urgent>=false", order -> true));
    }

    /** Drops, doubles or changes the case of one letter. */
    private static String misspelled(String word, Random random) {
        int at = random.nextInt(word.length());
        char letter = word.charAt(at);
        char otherCase = Character.isUpperCase(letter) ? Character.toLowerCase(letter) : Character.toUpperCase(letter);
        return word.substring(0, at)
                + List.of("", "" + letter + letter, "" + otherCase).get(random.nextInt(3))
                + word.substring(at + 1);
    }
}
