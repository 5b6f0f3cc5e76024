package com.example.booking;

import java.util.UUID;

import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import jakarta.validation.Valid;

import org.springframework.http.HttpStatus;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Service;
import org.springframework.web.server.ResponseStatusException;

/**
 * The shows that are on sale.
 */
@Service
class Shows {

	private final ReplicatedMap<UUID, Show> shows;

	private final CommandContext context;

	Shows(ReplicatedState state, CommandContext context) {
		this.shows = state.map("shows", UUID.class, Show.class);
		this.context = context;
	}

	@ReplicatedCommand("shows.announce")
	@PreAuthorize("isFullyAuthenticated()")
	public UUID announce(@Valid Show show) {
		this.shows.put(this.context.id(), show);
		return this.context.id();
	}

	@ReplicatedQuery("shows.get")
	public Show get(UUID id) {
		Show show = this.shows.get(id);
		if (show == null) {
			throw new ResponseStatusException(HttpStatus.NOT_FOUND, "There is no such show");
		}
		return show;
	}

}
