package com.example.library;

/** A class that no field refers to, and that must not be initialized. */
public final class Unrelated {
    static {
        System.setProperty(Unrelated.class.getName(), "initialized");
    }

    private Unrelated() {}
}
