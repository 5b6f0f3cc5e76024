package dev.viewstamped.internal.spi.arbiter;

/**
 * A short text that all instances of an application can read and replace atomically, such
 * as a row in their database. When two voters lose contact, it decides which of them
 * continues. It plays the part of the master in Vertical Paxos (Lamport, Malkhi and Zhou,
 * 2009), and is not in the paper.
 * <p>
 * The store must never forget a replacement that it has confirmed, but a read may show
 * one that it later forgets. Both methods block, and must throw after a few seconds
 * without an answer. They may be called concurrently.
 */
public interface Arbiter {

	/** The length that the text never exceeds. It consists of ASCII characters. */
	int MAX_LENGTH = 4000;

	/**
	 * Read the current text, which is empty at first.
	 * @throws RuntimeException if the store does not answer, with a message for operators
	 */
	Row read();

	/**
	 * Replace the text, unless it has been replaced or deleted since it was read.
	 * @param expected a result of {@link #read()}
	 * @return whether the text was replaced
	 * @throws RuntimeException if the outcome is unknown. The text may then still be
	 * replaced later
	 */
	boolean replace(Row expected, String text);

	/**
	 * The text at one point in time.
	 *
	 * @param version differs from that of every other text that the store has held, even
	 * before a deletion
	 */
	record Row(String version, String text) {
	}

}
