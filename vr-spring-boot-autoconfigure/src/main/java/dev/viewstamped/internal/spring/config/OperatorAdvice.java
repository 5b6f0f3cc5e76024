package dev.viewstamped.internal.spring.config;

import java.util.stream.Collectors;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.Advice;
import dev.viewstamped.internal.protocol.replica.port.Remedy;

/**
 * Instructions for operators that name the properties and Actuator endpoints by which a
 * replica's problems are cured.
 *
 * @param durable whether the replica keeps its state on disk
 */
record OperatorAdvice(boolean durable) implements Advice {

	@Override
	public String on(Remedy remedy, Configuration members) {
		return switch (remedy) {
			case START_OVER -> this.durable
					? "A restart finds the same on its disk: repair this replica (POST /actuator/vr/repair), "
							+ "and it takes the state of the others."
					: "Restart this replica: it takes the state of the others.";
			case REPAIR -> "Call POST /actuator/vr/repair here, and the replica takes the state of the others. "
					+ "If it happens again, test the machine's memory and disk, and if they are in order, "
					+ "report it as a bug.";
			case MEND_DISK -> "See to the disk of vr.storage.directory, then restart the application: "
					+ "the replica goes on with what the disk has, and takes the rest from the others.";
			case DISCARD_DISK -> "If the data may be given up, stop this member, remove that directory "
					+ "(vr.storage.directory) and start it with vr.bootstrap=auto.";
			case FORM_ANEW -> "To give the state up, stop all copies, also standbys, "
					+ (this.durable ? "delete their data directories, " : "")
					+ "and start the members with vr.bootstrap=auto: they form a new, empty group.";
			case JOIN_OR_FORM -> "If the group has other members by now, restart these with vr.join and the address "
					+ "of one of them. If the data may be given up, restart them with vr.bootstrap=auto in place of "
					+ "vr.bootstrap=never and, in durable mode, without what is in vr.storage.directory.";
			case JOIN -> "Start a process there with vr.join="
					+ members.members().stream().map(Member::address).collect(Collectors.joining(","))
					+ " and ask again once it is a standby.";
			case PROMOTE -> "To make it a member, name its address among the members of the group "
					+ "(POST /actuator/vr/reconfiguration).";
			case UPGRADE -> "(POST /actuator/vr/upgrade)";
		};
	}

}
