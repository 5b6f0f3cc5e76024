package dev.viewstamped.internal.protocol.state;

/**
 * The effect of a command on the size of the state.
 *
 * @param size the growth of each area
 * @param removesEntries whether the command removes an application entry
 */
public record StateGrowth(StateSize size, boolean removesEntries) {

}
