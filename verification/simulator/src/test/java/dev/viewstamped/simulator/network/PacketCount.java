package dev.viewstamped.simulator.network;

/**
 * Network statistics for one type of packet.
 *
 * @param sent the number of packets sent
 * @param lost the number dropped at random or by a script
 * @param cut the number dropped because the link was cut
 * @param overflowed the number dropped because the link was full
 * @param delayed the number delayed much longer than usual
 * @param duplicated the number delivered twice
 * @param clogged the number that waited on a clogged link
 * @param reordered the number that arrived after a packet sent later on the same link
 */
public record PacketCount(long sent, long lost, long cut, long overflowed, long delayed, long duplicated, long clogged,
		long reordered) {

	public static final PacketCount NONE = new PacketCount(0, 0, 0, 0, 0, 0, 0, 0);

	public PacketCount plus(PacketCount other) {
		return new PacketCount(this.sent + other.sent, this.lost + other.lost, this.cut + other.cut,
				this.overflowed + other.overflowed, this.delayed + other.delayed, this.duplicated + other.duplicated,
				this.clogged + other.clogged, this.reordered + other.reordered);
	}

	/**
	 * Return the number of packets that never arrived, for any reason.
	 */
	public long undelivered() {
		return this.lost + this.cut + this.overflowed;
	}

}
