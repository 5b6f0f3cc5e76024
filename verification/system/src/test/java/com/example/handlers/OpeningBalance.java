package com.example.handlers;

import dev.viewstamped.GroupInitializer;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;

import org.springframework.stereotype.Component;
import org.springframework.stereotype.Service;

@Component
class OpeningBalance implements GroupInitializer {

	private final Opening opening;

	OpeningBalance(Opening opening) {
		this.opening = opening;
	}

	@Override
	public void initialize() {
		this.opening.open();
	}

	@Service
	static class Opening {

		private final Accounts accounts;

		private final ReplicatedValue<Boolean> opened;

		Opening(Accounts accounts, ReplicatedState state) {
			this.accounts = accounts;
			this.opened = state.value("opened", Boolean.class, false);
		}

		@ReplicatedCommand("accounts.open")
		public void open() {
			if (!this.opened.get()) {
				this.accounts.add("bank", 1_000_000);
				this.opened.set(true);
			}
		}

	}

}
