package dev.viewstamped.benchmark.orders;

/**
 * The result of replacing a line.
 *
 * @param revision the revision of the order before the change
 * @param line the line that was replaced
 */
public record Replaced(long revision, Line line) {

}
