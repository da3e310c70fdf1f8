package com.example.library;

import java.io.Serializable;

/** A singleton that restores its identity when it is deserialized. */
public final class Unit implements Shape, Serializable {
    private static final long serialVersionUID = 1L;

    public static final Unit METER = new Unit("m");

    private final String name;

    private Unit(String name) {
        this.name = name;
    }

    private Object readResolve() {
        return name.equals("m") ? METER : this;
    }
}
