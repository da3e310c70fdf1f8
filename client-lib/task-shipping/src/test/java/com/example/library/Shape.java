package com.example.library;

/** The declared type of a field, whose subtypes no code names. */
public interface Shape {}
