package org.partner;

import java.util.HashMap;
import java.util.Map;
import java.util.function.IntSupplier;

/** A table in an unrelated package, which tasks reach only through a captured object. */
public class Discount implements IntSupplier {
    public static final Map<String, Integer> RATES = new HashMap<>();

    @Override
    public int getAsInt() {
        return RATES.getOrDefault("books", 0);
    }
}
