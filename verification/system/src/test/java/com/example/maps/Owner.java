package com.example.maps;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

class Owner {

	private @Nullable UUID id;

	private final List<String> pets = new ArrayList<>();

	public @Nullable UUID getId() {
		return this.id;
	}

	public void setId(UUID id) {
		this.id = id;
	}

	public List<String> getPets() {
		return this.pets;
	}

}
