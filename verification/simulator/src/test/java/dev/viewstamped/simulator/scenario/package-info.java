/**
 * Known ways to get the protocol wrong, with one class for each. The names match
 * docs/internals/protocol-deviations.md. CE1 to CE7 are counterexamples to simpler rules
 * for members that restart without their state. D1 to D43 are defects and gaps in the
 * paper and in implementations of it. Each class scripts the schedule, and shows that our
 * rule survives it and that a mutation with the naive rule does not.
 */
@NullMarked
package dev.viewstamped.simulator.scenario;

import org.jspecify.annotations.NullMarked;
