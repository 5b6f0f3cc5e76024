/**
 * Mutation tests, which show that the checkers detect naive or faulty versions of the
 * protocol's rules. A mutation replaces a few tokens of the main sources and is compiled
 * separately, so production code contains no trace of it.
 */
@NullMarked
package dev.viewstamped.simulator.naive;

import org.jspecify.annotations.NullMarked;
