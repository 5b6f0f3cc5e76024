package com.example.maps;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.Optional;

import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Service;

@Service
class Prices {

	private final ReplicatedMap<String, Price> prices;

	private final CommandContext context;

	Prices(ReplicatedState state, CommandContext context) {
		this.prices = state.map("prices", String.class, Price.class)
			.migrate("to-cents", 1, (item, price) -> new Price(null, price.inCents()));
		this.context = context;
	}

	@ReplicatedCommand("prices.set")
	public void set(String item, BigDecimal euros) {
		// Before level 1, a replica with the previous release may have to read the value
		Price price = new Price(euros, null);
		this.prices.put(item, (this.context.level() >= 1) ? new Price(null, price.inCents()) : price);
	}

	@ReplicatedQuery("prices.find")
	public Optional<Long> findCents(String item) {
		return Optional.ofNullable(this.prices.get(item)).map(Price::inCents);
	}

	record Price(@Nullable BigDecimal euros, @Nullable Long cents) {

		long inCents() {
			return (this.euros != null) ? this.euros.movePointRight(2).longValueExact()
					: Objects.requireNonNull(this.cents);
		}

	}

}
