/**
 * What processes that share objects tell a space, and what it answers: the objects of a heap, changes to them and steps in it. The space keeps bytes
 * and never makes objects of them. Immutable. May import nothing of the product's.
 */
@NullMarked
package org.gridspace.vocabulary.heap;

import org.jspecify.annotations.NullMarked;
