package dev.viewstamped.internal.protocol.replica.options;

/**
 * Instructions that the primary includes in its replies to operators. They are passed in
 * because the protocol knows no properties or URLs.
 *
 * @param join how to start a standby, with {@code %s} for the addresses of the members
 * @param upgrade how to finalize a rolling upgrade
 * @param commands the commands for an operator on this replica's machine
 */
public record Advice(String join, String upgrade, ShellCommands commands) {

	/** Instructions that name no property or URL. */
	public static final Advice GENERIC = new Advice("Start a replica there that joins %s", "finalize the upgrade",
			ShellCommands.GENERIC);

	public Advice withCommands(ShellCommands newCommands) {
		return new Advice(this.join, this.upgrade, newCommands);
	}

}
