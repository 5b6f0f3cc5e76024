package com.example.maps;

import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;

import org.springframework.stereotype.Service;

@Service
class Owners {

	private final ReplicatedMap<UUID, Owner> owners;

	private final CommandContext context;

	Owners(ReplicatedState state, CommandContext context) {
		this.owners = state.map("owners", UUID.class, Owner.class);
		this.context = context;
	}

	@ReplicatedQuery("owners.find")
	public Optional<Owner> find(UUID id) {
		return Optional.ofNullable(this.owners.get(id));
	}

	@ReplicatedCommand("owners.save")
	public Owner save(Owner owner) {
		UUID id = Objects.requireNonNullElseGet(owner.getId(), this.context::id);
		owner.setId(id);
		this.owners.put(id, owner);
		return owner;
	}

	@ReplicatedCommand("owners.add-pet")
	public void addPet(UUID id, String pet) {
		find(id).orElseThrow().getPets().add(pet);
	}

}
