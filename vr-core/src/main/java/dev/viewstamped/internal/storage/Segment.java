package dev.viewstamped.internal.storage;

/**
 * Metadata of a journal segment file.
 *
 * @param number the segment number
 * @param bytes the position at which its records end
 * @param maxOpNumber the highest op-number of its entries
 */
record Segment(long number, long bytes, long maxOpNumber) {

}
