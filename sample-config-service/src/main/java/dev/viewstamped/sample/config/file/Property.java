package dev.viewstamped.sample.config.file;

/**
 * The value of a key in an imported file.
 *
 * @param value the value as an application would receive it
 * @param written the value as the file spells it
 * @param position where the value is
 */
record Property(String value, String written, Position position) {

	/**
	 * Omits the value, which may be a secret.
	 */
	@Override
	public String toString() {
		return this.position.toString();
	}

}
