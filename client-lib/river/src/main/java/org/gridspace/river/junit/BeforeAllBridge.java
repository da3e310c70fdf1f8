package org.gridspace.river.junit;

import org.junit.jupiter.api.extension.BeforeAllCallback;

/** JUnit's interface, for a class whose module does not read JUnit yet. */
public interface BeforeAllBridge extends BeforeAllCallback {}
