package com.example;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * An application with a replicated number.
 */
@SpringBootApplication
public class Application {

	private final ReplicatedValue<Long> sum;

	Application(ReplicatedState state) {
		this.sum = state.value("sum", Long.class, 0L);
	}

	@ReplicatedCommand
	long add(Add command) {
		this.sum.set(this.sum.get() + command.number());
		return this.sum.get();
	}

	record Add(long number) implements Command<Long> {

	}

}
