package dev.viewstamped.internal.cli;

import java.io.IOException;

import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if the keys of a map cannot be decoded.
 */
@SuppressWarnings("serial")
final class MapRefusedException extends IOException {

	MapRefusedException(BackupMap map, String reasonAndRemedy, @Nullable Throwable cause) {
		super("The map '%s' cannot be exported. %s, or choose other maps with --map".formatted(UserText.of(map.name()),
				reasonAndRemedy), cause);
	}

}
