package com.example.handlers;

import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonAlias;
import dev.viewstamped.ReplicatedCommand;
import org.jspecify.annotations.Nullable;

public interface Transfers {

	@ReplicatedCommand("transfers.make")
	UUID transfer(String from, String to, @JsonAlias("amount") long cents, @Nullable String reference);

}
