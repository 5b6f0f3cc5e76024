package dev.viewstamped.simulator.autopilot.fleet;

/**
 * What instances can know about the three zones of their hosts. Hosts 0 and 1 are in the
 * first, 2 and 3 in the second, and so on.
 */
public enum Zones {

	/** They have host names, and no location. */
	UNKNOWN,

	/** They have host names, and their locations are set. */
	NAMED,

	/** They have no location, but each zone has a subnet. */
	SUBNETS;

	public static int of(int host) {
		return host / 2 % 3;
	}

	public String address(int host) {
		return ((this == SUBNETS) ? "10.0." + of(host) + "." : "host") + (10 + host) + ":8080";
	}

	String location(int host) {
		return (this == NAMED) ? "zone" + of(host) + "/node" + host % 2 : "";
	}

}
