package org.gridspace.river.junit;

import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/** JUnit's interface, for a class whose module does not read JUnit yet. */
public interface TestTemplateBridge extends TestTemplateInvocationContextProvider {}
