package com.example.library;

import java.io.Serializable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** An interned value, which is compared by identity. */
public final class Symbol implements Serializable {
    private static final long serialVersionUID = 1L;

    private static final Map<String, Symbol> ALL = new ConcurrentHashMap<>();

    private final String name;

    private Symbol(String name) {
        this.name = name;
    }

    public static Symbol of(String name) {
        return ALL.computeIfAbsent(name, Symbol::new);
    }

    private Object readResolve() {
        return of(name);
    }
}
