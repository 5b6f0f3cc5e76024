package com.example.handlers;

import java.util.UUID;

import dev.viewstamped.CommandContext;
import org.springframework.stereotype.Service;
import org.jspecify.annotations.Nullable;

@Service
class TransferService implements Transfers {

	private final Accounts accounts;

	private final CommandContext context;

	TransferService(Accounts accounts, CommandContext context) {
		this.accounts = accounts;
		this.context = context;
	}

	@Override
	public UUID transfer(String from, String to, long cents, @Nullable String reference) {
		this.accounts.add(to, cents);
		this.accounts.add(from, -cents);
		this.context.publish(new Transferred(from, to, cents, reference));
		return this.context.id();
	}

	record Transferred(String from, String to, long cents, @Nullable String reference) {
	}

}
