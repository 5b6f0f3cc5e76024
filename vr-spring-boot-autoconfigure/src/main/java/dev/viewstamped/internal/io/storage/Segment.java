package dev.viewstamped.internal.io.storage;

/**
 * Metadata of a journal segment file: its number, length and highest op-number.
 *
 * @param number its number
 * @param bytes where its records end
 * @param maxOpNumber the greatest op-number of an entry in it
 */
record Segment(long number, long bytes, long maxOpNumber) {

}
