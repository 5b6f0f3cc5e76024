package com.example.overrides;

import java.util.List;
import java.util.Optional;

import dev.viewstamped.ReplicatedCommand;

/**
 * A handler that an interface declares, with generic types that a lambda erases.
 */
interface Prices {

	@ReplicatedCommand("prices.quote")
	Optional<Long> quote(List<String> seats);

}
