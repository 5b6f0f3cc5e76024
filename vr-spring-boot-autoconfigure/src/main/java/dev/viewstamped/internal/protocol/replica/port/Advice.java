package dev.viewstamped.internal.protocol.replica.port;

import dev.viewstamped.internal.protocol.model.Configuration;

/**
 * Port that supplies the instructions in messages to operators. The protocol knows what
 * has to be done, but not by which settings and URLs.
 */
@FunctionalInterface
public interface Advice {

	/** Only names the remedy, where there are no settings and no URLs. */
	Advice NAMES = (remedy, members) -> "[" + remedy + "]";

	/**
	 * Say how a remedy is applied.
	 * @param remedy what has to be done
	 * @param members the configuration that the replica is in
	 * @return text that goes on with what the replica has found
	 */
	String on(Remedy remedy, Configuration members);

}
